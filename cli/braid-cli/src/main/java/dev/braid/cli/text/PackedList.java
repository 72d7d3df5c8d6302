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

    private PackedList(String joined, int[] ends) {
        this.joined = joined;
        this.ends = ends;
    }

    /** Packs a list, unless it is packed already. */
    public static PackedList of(List<Bytes> elements) {
        if (elements instanceof PackedList packed) {
            return packed;
        }
        var text = new StringBuilder();
        int[] ends = new int[elements.size()];
        for (int i = 0; i < ends.length; i++) {
            ends[i] = text.append(elements.get(i).latin1()).length();
            text.append(' ');
        }
        return new PackedList(text.substring(0, Math.max(0, text.length() - 1)), ends);
    }

    /** Concatenates lists without unpacking them. */
    public static PackedList concat(List<List<Bytes>> lists) {
        int size = 0;
        for (List<Bytes> list : lists) {
            size += list.size();
        }
        var text = new StringBuilder();
        int[] ends = new int[size];
        int count = 0;
        for (List<Bytes> list : lists) {
            PackedList part = of(list);
            int offset = text.append(count == 0 || part.isEmpty() ? "" : " ").length();
            for (int end : part.ends) {
                ends[count++] = offset + end;
            }
            text.append(part.joined);
        }
        return new PackedList(text.toString(), ends);
    }

    /** Returns the offset in {@link #joined} at which an element ends. */
    public int end(int index) {
        return ends[index];
    }

    /** Returns the elements joined with spaces. */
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
