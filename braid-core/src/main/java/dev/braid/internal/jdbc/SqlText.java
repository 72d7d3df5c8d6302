package dev.braid.internal.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The SQL of one execution, classified by the first keywords of each statement. Unrecognized statements count as {@link SqlKind#OTHER}, and
 * cancelling such a statement evicts the connection.
 */
final class SqlText {

    /** How long the SQL's effect on settings, variables, locks and temporary tables may last. */
    enum Reach {
        STATEMENT,

        /** Until the end of the transaction in PostgreSQL. Other databases may keep the effect for the session. */
        TRANSACTION,

        SESSION;

        Reach widen(Reach other) {
            return other.compareTo(this) > 0 ? other : this;
        }
    }

    private static final Pattern BEGINS = Pattern.compile(
            "begin( (work|tran|transaction|deferred|immediate|exclusive|isolation|read|(not )?deferrable)\\b.*)?"
                    + "|(start transaction|xa (start|begin)|savepoint|set (session )?autocommit (0|off|false))\\b.*");
    private static final Pattern COMMITS = Pattern.compile("(commit|prepare transaction|xa (commit|prepare)|end)\\b.*");
    private static final Pattern ROLLS_BACK =
            Pattern.compile("(rollback|abort)( (work|tran|transaction|and|no|chain|release))*|xa rollback\\b.*");

    private static final Pattern SUBQUERY = Pattern.compile("(?is)\\(\\s*+(/\\*.*?\\*/\\s*+)?(select|with)\\b");
    private static final Pattern FROM = Pattern.compile("(?i)\\bfrom\\b");
    private static final Pattern WRITE_IN_QUERY = Pattern.compile("(?is)\\binto\\b|\\bwith\\b.*\\b(update|delete)\\b");
    private static final Pattern SETTING = Pattern.compile("(?is)\\s*((set|use|alter session)\\s|select set_config\\((?!.*\\bfrom\\b))");

    private static final Pattern WRITE_AFTER_WITH = Pattern.compile("(?i)\\b((?<!\\bfor\\s)update|delete)\\b");
    private static final Pattern DIAGNOSTICS = Pattern.compile("(?i)\\b(found_rows|row_count|warning|error|diagnostics)");

    private static final Pattern SETS_FOR_TRANSACTION = Pattern.compile("set (local|constraints|transaction)\\b.*");
    private static final Pattern LOCK_FUNCTION =
            Pattern.compile("(?i)\\b(pg_(try_)?advisory_(un)?lock(_shared|_all)?|get_lock|release_(lock|all_locks))\\s*\\(");
    private static final Pattern SESSION_CONFIG = Pattern.compile("(?i)\\bset_config\\s*\\((?![^()]*,\\s*true\\s*\\))");
    private static final Pattern INTO_SESSION = Pattern.compile("(?i)\\binto\\s*([@#]|(local\\s+)?temp(orary)?\\b)");

    /** Finds the calls that programs often send as queries without tables, and that leave nothing for the next borrower. */
    private static final Pattern HARMLESS_CALL = Pattern.compile("(?i)\\b(nextval|currval|last_insert_(row)?id|scope_identity|(pg_)?sleep"
            + "|set_config|pg_(try_)?advisory_xact_lock(_shared)?|hashtext|version|database|current_\\w+|connection_id|pg_backend_pid"
            + "|found_rows|row_count)\\s*\\(");

    /** Finds a word before a parenthesis, except for keywords and common standard functions. */
    private static final Pattern UNKNOWN_FUNCTION = Pattern.compile("(?iU)(?<![\\w$])(?!("
            + "select|distinct|from|join|lateral|on|using|where|and|or|not|in|exists|any|all|between|like|as|by|having|union|over|filter"
            + "|values|case|when|then|else|row|cast|coalesce|nullif|count|sum|min|max|avg|lower|upper|trim|concat|substring|extract|now"
            + "|row_number|rank)\\b)[\\w$\"`]++\\s*\\(");

    /** The SQL string, or the first entry of a batch. */
    private final String text;

    /** The kind of each statement, in order; never empty. */
    private final List<SqlKind> kinds = new ArrayList<>(1);

    private Reach reach = Reach.STATEMENT;
    private boolean writesRows;
    private boolean hasWithClause;

    /** Whether a statement may make a change that is not part of the caller's transaction. */
    private boolean mayCommit;

    /** Whether this SQL contains both a subquery and an INSERT or REPLACE. */
    private boolean insertsSubquery;

    SqlText(String text) {
        this.text = text;
        append(text);
    }

    /** Adds an entry to this batch, and returns the batch. */
    SqlText append(String entry) {
        int first = kinds.size();
        var scanner = new SqlScanner(entry);
        boolean inserts = false;
        do {
            String keyword = scanner.firstWord().toLowerCase(Locale.ROOT);
            inserts |= keyword.equals("insert") || keyword.equals("replace");
            classify(keyword, scanner, first);
        } while (scanner.nextStatement());
        insertsSubquery = insertsSubquery || (inserts && hasSubquery(entry));
        if (scanner.isAmbiguous() || (kinds.size() > first + 1 && isQueryOrDml(kinds.getLast()))) {
            kinds.add(SqlKind.OTHER); // makes isOrdinary() false for a script, even if it contains only queries and DML
        }
        mayCommit |= scanner.isAmbiguous();
        if (scanner.isAmbiguous() || hidesSessionChange(entry, kinds.get(first))) {
            reach = Reach.SESSION;
        }
        return this;
    }

    List<SqlKind> kinds() {
        return kinds;
    }

    Reach reach() {
        return reach;
    }

    boolean startsWith(SqlKind kind) {
        return kinds.getFirst() == kind;
    }

    boolean contains(SqlKind kind) {
        return kinds.contains(kind);
    }

    /** Returns whether this SQL commits or rolls back, and so must not be cancelled. */
    boolean endsTransaction() {
        return switch (kinds.getFirst()) {
            case COMMIT, ROLLBACK, ROLLBACK_TO_SAVEPOINT, XA -> true;
            case QUERY, DML, BEGIN, CALL, OTHER -> false;
        };
    }

    boolean leavesTransactionOpen() {
        int begin = kinds.lastIndexOf(SqlKind.BEGIN);
        return begin >= 0 && begin > kinds.lastIndexOf(SqlKind.COMMIT) && begin > kinds.lastIndexOf(SqlKind.ROLLBACK);
    }

    /** Returns whether this is a single query or DML statement, or a batch of such statements. */
    boolean isOrdinary() {
        for (SqlKind kind : kinds) {
            if (!isQueryOrDml(kind)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether this SQL may leave state that no rollback undoes. Even a cancelled call to a lock function may have taken the lock.
     */
    boolean mayChangeSession() {
        return !isOrdinary() || reach == Reach.SESSION;
    }

    /** Returns whether this is a query such as {@code SELECT set_tenant(?)}, which reads no table but calls an unknown function. */
    boolean isCallForSideEffect() {
        return startsWith(SqlKind.QUERY) && !text.contains("from") && !text.contains("FROM") && text.indexOf('(') >= 0
                && UNKNOWN_FUNCTION.matcher(HARMLESS_CALL.matcher(text).replaceAll("(")).find();
    }

    /** Returns whether this SQL may commit even inside a transaction, as DDL or a procedure can in MySQL and MariaDB. */
    boolean mayCommit() {
        return mayCommit;
    }

    boolean mayWriteRows() {
        return writesRows || (hasWithClause && WRITE_AFTER_WITH.matcher(text).find());
    }

    /** Returns whether another statement could change this one's result just by running first. Too slow to call for every statement. */
    boolean describesPreviousStatement() {
        return DIAGNOSTICS.matcher(text).find();
    }

    /**
     * Returns whether this is a single query that reads tables and calls no function with unknown effects. Too slow to call for every
     * statement.
     */
    boolean onlyReadsTables() {
        return kinds.equals(List.of(SqlKind.QUERY)) && FROM.matcher(text).find()
                && !UNKNOWN_FUNCTION.matcher(text).find() && !WRITE_IN_QUERY.matcher(text).find();
    }

    boolean changesSetting() {
        return SETTING.matcher(text).lookingAt();
    }

    /** Returns whether this SQL may return or insert the value of a subquery. */
    boolean mayYieldSubquery() {
        return insertsSubquery || (startsWith(SqlKind.QUERY) && hasSubquery(text));
    }

    private static boolean hasSubquery(String sql) {
        return (sql.contains("elect") || sql.contains("ELECT")) && SUBQUERY.matcher(sql).find();
    }

    /** Finds the session changes that a query or DML statement can make. Every statement is checked, so the common case must be fast. */
    private static boolean hidesSessionChange(String sql, SqlKind kind) {
        return callsLockFunction(sql)
                || (sql.indexOf('@') >= 0 && sql.contains(":="))
                || ((sql.contains("_config") || sql.contains("_CONFIG")) && SESSION_CONFIG.matcher(sql).find())
                || (kind == SqlKind.QUERY && (sql.contains("into") || sql.contains("INTO")) && INTO_SESSION.matcher(sql).find());
    }

    private static boolean callsLockFunction(String sql) {
        return (sql.contains("lock") || sql.contains("LOCK"))
                && Stream.of("advisory_", "get_lock", "release_").anyMatch(sql.toLowerCase(Locale.ROOT)::contains)
                && LOCK_FUNCTION.matcher(sql).find();
    }

    private void classify(String keyword, SqlScanner scanner, int first) {
        switch (keyword) {
            case "select", "with", "values", "table" -> {
                kinds.add(SqlKind.QUERY);
                hasWithClause |= keyword.equals("with");
            }
            case "insert", "update", "delete", "merge", "replace", "upsert" -> {
                kinds.add(SqlKind.DML);
                writesRows = true;
            }
            case "show", "explain", "describe" -> kinds.add(SqlKind.DML);
            case "call", "execute" -> add(SqlKind.CALL, keyword, keyword);
            case "begin", "start", "savepoint", "set", "commit", "end", "prepare", "rollback", "abort", "xa" -> {
                String words = keyword + scanner.followingWords().toLowerCase(Locale.ROOT);
                // In a script, END closes the body of a trigger or a procedure, unless the script started a transaction.
                boolean closesBlock = keyword.equals("end") && kinds.size() > first && kinds.get(first) != SqlKind.BEGIN;
                add(closesBlock ? SqlKind.OTHER : controlKind(keyword, words), keyword, words);
                if (words.endsWith(" and chain")) {
                    kinds.add(SqlKind.BEGIN);
                }
            }
            default -> add(SqlKind.OTHER, keyword, keyword);
        }
    }

    /** Adds a statement that is neither a query nor DML. */
    private void add(SqlKind kind, String keyword, String words) {
        kinds.add(kind);
        // MariaDB's SET STATEMENT is a prefix for any other statement.
        mayCommit |= !keyword.equals("set") || words.startsWith("set statement") || words.contains("autocommit");
        if (keyword.equals("lock") || SETS_FOR_TRANSACTION.matcher(words).matches()) {
            reach = reach.widen(Reach.TRANSACTION);
        } else if (keyword.equals("set") || kind == SqlKind.CALL || (kind == SqlKind.OTHER && !keyword.equals("release"))) {
            reach = Reach.SESSION;
        }
    }

    private static SqlKind controlKind(String keyword, String words) {
        if (BEGINS.matcher(words).matches()) {
            return SqlKind.BEGIN;
        }
        if (COMMITS.matcher(words).matches()) {
            return SqlKind.COMMIT;
        }
        if (ROLLS_BACK.matcher(words).matches()) {
            return SqlKind.ROLLBACK;
        }
        return switch (keyword) {
            case "rollback" -> SqlKind.ROLLBACK_TO_SAVEPOINT;
            case "xa" -> SqlKind.XA;
            case "begin" -> SqlKind.CALL; // an anonymous block
            default -> SqlKind.OTHER;
        };
    }

    private static boolean isQueryOrDml(SqlKind kind) {
        return kind == SqlKind.QUERY || kind == SqlKind.DML;
    }
}
