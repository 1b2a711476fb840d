-- Money is integer fen. A month is stored as its first day.

-- A committee's books. Months before open_month are closed.
create table books (
    node ctext not null primary key,
    first_month ctext not null,
    open_month ctext not null,
    opened_at bigint not null,
    -- Raised by every fund entry and closing, never by a payment.
    version bigint not null default 0
);

-- day is the true date, month the one that was open for it.
create table voucher (
    id ctext not null primary key,
    books ctext not null,
    month ctext not null,
    number bigint not null,
    day ctext not null,
    memo ctext not null,
    unique (books, month, number)
);

-- A debit is positive. The line is recorded under node and counts towards the balance of holder.
create table voucher_line (
    voucher ctext not null,
    nth bigint not null,
    holder ctext not null,
    node ctext not null,
    source ctext not null,
    account ctext not null,
    fen bigint not null,
    primary key (voucher, nth)
);

-- The lines added up, in the commit that posts them. Opening balances and the year's carry-over have a phase of their own.
create table ledger_total (
    books ctext not null,
    holder ctext not null,
    source ctext not null,
    account ctext not null,
    node ctext not null,
    year bigint not null,
    phase ctext not null,
    fen bigint not null,
    primary key (books, holder, source, account, node, year, phase)
);

create table books_month (
    books ctext not null,
    month ctext not null,
    sha256 ctext not null,
    closed_by ctext not null,
    at bigint not null,
    primary key (books, month)
);

-- What officers do with funds, and who signed it.
create table fund_entry (
    id ctext not null primary key,
    kind ctext not null,
    state ctext not null,
    node ctext not null,
    target ctext,
    source ctext not null,
    account ctext,
    fen bigint not null,
    guarded bigint not null,
    memo ctext not null,
    document ctext not null,
    decided_on ctext,
    subject ctext,
    year bigint,
    -- Set where the same thing must not be done twice.
    once ctext unique,
    needs ctext not null,
    made_by ctext not null,
    made_name ctext not null,
    signed_name ctext,
    at bigint not null,
    sent_at bigint
);
create index fund_entry_node on fund_entry (node, at);
create index fund_entry_target on fund_entry (target, at);
create index fund_entry_subject on fund_entry (subject);

-- Where the balances and open months of a merged branch go.
create table node_successor (
    node ctext not null primary key,
    successor ctext not null
);

create index office_finance on office (node) where role = 'Finance';
