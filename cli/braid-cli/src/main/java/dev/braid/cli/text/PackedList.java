package dev.braid.cli.text;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * An immutable list that keeps its elements in one string. A separate {@link Bytes} costs about 60 bytes, which would exhaust the heap if
 * hundreds of jobs had thousands of arguments each.
 */
public final class PackedList extends AbstractList<Bytes> implements RandomAccess {

    private final String joined;
    private final int[] ends;

    public PackedList(List<Bytes> elements) {
        var text = new StringBuilder();
        this.ends = new int[elements.size()];
        for (int i = 0; i < ends.length; i++) {
            ends[i] = text.append(i == 0 ? "" : " ").append(elements.get(i).latin1()).length();
        }
        this.joined = text.toString();
    }

    /** Returns the elements with a space between each two. */
    public Bytes joined() {
        return new Bytes(joined);
    }

    @Override
    public Bytes get(int index) {
        return new Bytes(joined.substring(index == 0 ? 0 : ends[index - 1] + 1, ends[index]));
    }

    @Override
    public int size() {
        return ends.length;
    }
}
