package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.TaskRunnable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.HoldingContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.plan.SharedLimitOptions;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.TaskWorker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the {@linkplain dev.braid.Parts parts} of one call lend their permits to the parts that they wait for. Without that, waiting parts
 * could hold all permits of a pool, and deadlock. Thread-safe: this object's lock guards all of its borrowers and accounts.
 *
 * <p>A part that waits makes an offer for each pool in which it holds permits. An attempt that finds no free permits requests a loan, and
 * also joins the pool's queue. An offer serves one attempt at a time, and stays open for the next retry. A borrower can in turn lend the
 * permits. The pool is unaware of loans: the permits return to the pool when the last attempt in such a chain has finished.
 *
 * <p>Releasing the permits during the wait would be simpler. But both parts would then have to queue again. In addition, every waiting part
 * that still holds the resource would push usage above the pool size, even if the awaited part has permits of its own.
 *
 * <p>Loans suffice for the pools of the call's policy, which all of its parts use. They do not for a pool that only a part's own policy
 * has: the holder may wait for a part that needs another pool, whose holders in other calls wait for the first pool. A part therefore
 * yields such permits to the pool while any of its threads waits, and then takes them back in the order in which the pools were created.
 *
 * <p>A thread that also holds the permits of a nested call only lends. If it yielded, the part's pool could fill up with attempts that wait
 * for the nested pool, and the thread could never take its permits back.
 */
public final class PermitLoans {

    private record LoanOffer(Account lender, Borrower to) {}

    private final SharedLimitOptions callLimits;

    @GuardedBy("this")
    private final List<LoanOffer> offers = new ArrayList<>();

    public PermitLoans(SharedLimitOptions callLimits) {
        this.callLimits = callLimits;
    }

    /** Returns the borrower for a new part of this call. {@code ownPools} are the part's pools that the call's policy does not have. */
    public Borrower newBorrower(List<PermitPool> ownPools, Class<?> function) {
        return new Borrower(ownPools, function);
    }

    /** Grants every loan that is possible now. Allocates nothing, because this method runs while permits are being released. */
    @GuardedBy("this")
    private void matchOffers() {
        for (int i = 0; i < offers.size(); i++) {
            Account lender = offers.get(i).lender;
            IntrusiveList<Account> requests = offers.get(i).to.requests;
            for (Account borrower = requests.first(); borrower != null; borrower = requests.next(borrower)) {
                if (lender.canLendTo(borrower)) {
                    requests.remove(borrower);
                    lender.lent = true;
                    borrower.lender = lender;
                    Objects.requireNonNull(borrower.loanWaiter).signal();
                    break;
                }
            }
        }
    }

    /** One part of a call. This object also serves as the input element of the part's task, so all parts of a call have the same cost. */
    public final class Borrower {

        private final IntrusiveList<Account> requests = new IntrusiveList<>();
        private final List<PermitPool> ownPools;
        private final Class<?> function;

        private Borrower(List<PermitPool> ownPools, Class<?> function) {
            this.ownPools = ownPools;
            this.function = function;
        }

        /** Returns the class of the part's function, which identifies the same part in other calls. */
        Class<?> function() {
            return function;
        }

        Account openAccount(PermitContext holder) {
            return new Account(this, holder);
        }

        /**
         * Runs {@code wait}, which blocks on this part. During the wait, the calling part's permits are available for this part to borrow.
         */
        public void lendDuring(TaskRunnable<RuntimeException> wait) throws InterruptedException {
            ContextNode context = CurrentContext.node();
            HoldingContext innermost = context.holder();
            if (innermost == null) {
                wait.run();
                return;
            }
            List<Account> yielding = new ArrayList<>();
            for (HoldingContext holder = innermost; holder != null; holder = holder.enclosingHolder()) {
                Account account = accountOf(holder);
                if (account == null) {
                    break; // the permits of a nested call, unless all of the part's accounts have been visited
                }
                if (account.yields() && !context.isCancelled()) {
                    yielding.add(account);
                }
            }
            yielding.sort(Comparator.comparingLong(account -> account.holder.pool().id()));
            yieldDuring(() -> lendDuring(wait, innermost, yielding), yielding);
        }

        private @Nullable Account accountOf(HoldingContext holder) {
            Account account = holder instanceof PermitContext permits ? permits.account() : null;
            return account == null || account.loans() != PermitLoans.this ? null : account;
        }

        /** The recursion takes back the first account's permits first. */
        private static void yieldDuring(TaskRunnable<RuntimeException> wait, List<Account> accounts) throws InterruptedException {
            if (accounts.isEmpty()) {
                wait.run();
                return;
            }
            accounts.getLast().beginYield();
            try {
                yieldDuring(wait, accounts.subList(0, accounts.size() - 1));
            } finally {
                accounts.getLast().endYield();
            }
        }

        /**
         * Offers the permits of {@code holder} and all enclosing holders. The recursion reclaims the outermost pool's permits first. That
         * matches the acquisition order, so reclaiming cannot deadlock.
         */
        private void lendDuring(TaskRunnable<RuntimeException> wait, @Nullable HoldingContext holder, List<Account> yielded)
                throws InterruptedException {
            if (holder == null) {
                wait.run();
                return;
            }
            Account lender = accountOf(holder);
            if (lender == null || yielded.contains(lender)) {
                lendDuring(wait, holder.enclosingHolder(), yielded);
                return;
            }
            var offer = new LoanOffer(lender, this);
            synchronized (PermitLoans.this) {
                offers.add(offer);
                matchOffers();
            }
            try {
                lendDuring(wait, holder.enclosingHolder(), yielded);
            } finally {
                synchronized (PermitLoans.this) {
                    offers.remove(offer);
                }
                lender.reclaim(() -> lender.lent && !lender.isTakingBack); // taking back may need this thread's nested permits
            }
        }
    }

    /** Tracks the permits that a part has borrowed or lent, for one attempt and one pool. */
    final class Account extends IntrusiveList.Node<Account> {

        private final Borrower part;
        private final PermitContext holder;
        private final IntrusiveList<Waiter> reclaimers = new IntrusiveList<>();

        private @Nullable Waiter loanWaiter;

        /** Null if the permits are the attempt's own. */
        private @Nullable Account lender;

        /** Whether the permits are lent out, or a thread is taking them back from the pool. */
        private boolean lent;

        private boolean isTakingBack;
        private boolean closed;

        /** How many threads of the attempt have yielded the permits. */
        private int yielders;

        private Account(Borrower part, PermitContext holder) {
            this.part = part;
            this.holder = holder;
        }

        /** Returns true if a loan is granted at once. Otherwise {@code waiter} is signaled if a loan is granted later. */
        boolean requestLoan(Waiter waiter) {
            synchronized (PermitLoans.this) {
                loanWaiter = waiter;
                part.requests.add(this);
                matchOffers();
                return lender != null;
            }
        }

        /** Stops waiting for a loan; returns whether one has been granted. */
        boolean withdrawRequest() {
            synchronized (PermitLoans.this) {
                part.requests.remove(this);
                return lender != null;
            }
        }

        /**
         * Gives the permits back to their lender or their pool. If the permits are currently lent out, they are given back when the
         * borrower finishes.
         */
        void close() {
            synchronized (PermitLoans.this) {
                closed = true;
                for (Account account = this; account != null && account.closed && !account.lent; account = account.lender) {
                    if (account.lender == null) {
                        account.holder.returnToPool();
                    } else {
                        account.lender.onRepaid();
                    }
                }
                matchOffers();
            }
        }

        /** Repays borrowed permits before the attempt has started. The attempt may borrow again later. */
        void repay() {
            synchronized (PermitLoans.this) {
                close();
                lender = null;
                closed = false;
            }
        }

        /** Borrowed permits are not the attempt's to yield, so it lends them on. */
        private boolean yields() {
            return isOfOwnPool() && lender == null;
        }

        private boolean isOfOwnPool() {
            return part.ownPools.contains(holder.pool());
        }

        boolean isBesideCallPools() {
            return isOfOwnPool() && !callLimits.permits().isEmpty();
        }

        private void beginYield() {
            synchronized (PermitLoans.this) {
                yielders++;
                if (!lent) {
                    holder.yieldIn(List.of());
                }
            }
        }

        private void endYield() throws InterruptedException {
            boolean takesBack;
            synchronized (PermitLoans.this) {
                takesBack = --yielders == 0 && !lent && !closed;
                lent |= takesBack;
                isTakingBack |= takesBack;
            }
            if (!takesBack) {
                reclaim(() -> lent);
                return;
            }
            try {
                holder.takeBack();
            } finally {
                synchronized (PermitLoans.this) {
                    isTakingBack = false;
                    onRepaid();
                    if (closed) {
                        holder.returnToPool();
                    } else if (yielders > 0) {
                        holder.yieldIn(List.of());
                    }
                    matchOffers();
                }
            }
            if (holder.isCancelled()) {
                Waiter.throwIfCancelled(holder); // the part must not go on to use the resource without permits
            }
        }

        private void onRepaid() {
            lent = false;
            for (Waiter waiter = reclaimers.poll(); waiter != null; waiter = reclaimers.poll()) {
                waiter.signal();
            }
        }

        /** Waits until the loan is repaid, because the lender may use the resource next. A cancelled lender does not wait. */
        private void reclaim(BooleanSupplier mustWait) throws InterruptedException {
            TaskWorker worker = CurrentTask.worker();
            ContextNode attempt = worker == null ? holder : worker.context(); // not the current context, which may have timed out
            var waiter = new Waiter(attempt);
            synchronized (PermitLoans.this) {
                if (!mustWait.getAsBoolean()) {
                    return;
                }
                reclaimers.add(waiter);
            }
            if (!attempt.isCancelled()) {
                waiter.await();
            }
        }

        private boolean canLendTo(Account borrower) {
            return !lent
                    && !closed
                    && !holder.hasYielded()
                    && holder.pool() == borrower.holder.pool()
                    && holder.weight() >= borrower.holder.weight();
        }

        private PermitLoans loans() {
            return PermitLoans.this;
        }
    }
}
