/** Link crawlers: in one, each page is a task, which forks the pages that it links to; the other also runs on a cluster. */
@NullMarked
package dev.braid.examples.crawl;

import org.jspecify.annotations.NullMarked;
