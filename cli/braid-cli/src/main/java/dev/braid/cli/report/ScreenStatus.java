package dev.braid.cli.report;

import dev.braid.cli.output.Screen;
import dev.braid.view.internal.terminal.StatusLine;
import java.util.function.IntSupplier;

/** A status line that is drawn below the job output without disturbing it. */
public final class ScreenStatus implements StatusLine {

    private final Screen screen;
    private final IntSupplier columns;

    /** @param columns supplies the terminal width, or 0 while another program is using the terminal */
    public ScreenStatus(Screen screen, IntSupplier columns) {
        this.screen = screen;
        this.columns = columns;
    }

    @Override
    public int columns() {
        return columns.getAsInt();
    }

    @Override
    public void show(String text) {
        screen.setStatus(text);
    }

    @Override
    public void print(String text) {
        screen.printErrorIfIdle(text);
    }
}
