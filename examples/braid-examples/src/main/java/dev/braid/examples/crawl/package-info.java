/** Two web crawlers. {@code Crawler} forks a task for each link, and {@code LevelCrawler} works breadth-first, locally or on a cluster. */
@NullMarked
package dev.braid.examples.crawl;

import org.jspecify.annotations.NullMarked;
