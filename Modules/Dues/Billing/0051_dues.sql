-- Money is integer fen. A month is stored as its first day.

-- One row: how far billing has got. settings grows with each new set of books, policy and exchange rate.
create table dues_run (
    id bigint not null primary key,
    settings bigint not null,
    -- Everybody is billed up to this month.
    billed ctext,
    -- The last organisation_change that was followed.
    seq bigint not null
);
insert into dues_run (id, settings, seq) values (1, 0, 0);

create table dues_policy (
    version bigint not null primary key,
    body ctext not null
);

-- Millionths of a yuan for one unit of the currency.
create table dues_rate (
    currency ctext not null,
    month ctext not null,
    millionths bigint not null,
    at bigint not null,
    primary key (currency, month)
);

-- Every change to a member's dues raises the version that it was decided on.
create table dues_account (
    member ctext not null primary key,
    version bigint not null,
    billed ctext,
    -- The highest reminder sent, and in which month.
    step bigint not null,
    step_month ctext
);

create table dues_base (
    member ctext not null,
    since ctext not null,
    kind ctext not null,
    fen bigint not null,
    currency ctext not null,
    entered_by ctext not null,
    at bigint not null,
    primary key (member, since)
);

-- fen is null until there is a base. due is first_due after quarterly payment and relief; null is never overdue.
create table dues_month (
    member ctext not null,
    month ctext not null,
    node ctext not null,
    fen bigint,
    policy bigint not null,
    first_due ctext,
    due ctext,
    paid bigint not null,
    receipt ctext,
    primary key (member, month)
);
create index dues_month_node on dues_month (month, node);
create index dues_month_open on dues_month (member, month) where receipt is null;
create index dues_month_credit on dues_month (member) where paid > fen;
create index dues_month_due on dues_month (node, due) where receipt is null;

-- desk is the organisation whose turn it is.
create table dues_request (
    id ctext not null primary key,
    member ctext not null,
    kind ctext not null,
    state ctext not null,
    desk ctext not null,
    since ctext not null,
    until ctext,
    quarters bigint not null,
    income ctext,
    fen bigint,
    currency ctext,
    receipt ctext,
    -- Somebody besides the member who must not decide it.
    barred ctext,
    note ctext not null,
    answer ctext not null,
    at bigint not null,
    decided_at bigint
);
create index dues_request_member on dues_request (member);
create index dues_request_desk on dues_request (desk) where decided_at is null;

-- member is empty for money that a statement showed and no order explains.
create table dues_order (
    id ctext not null primary key,
    member ctext not null,
    books ctext not null,
    node ctext not null,
    channel ctext not null,
    fen bigint not null,
    bill ctext not null,
    state ctext not null,
    url ctext,
    at bigint not null,
    next_at bigint,
    paid bigint not null default 0,
    paid_at bigint
);
create unique index dues_order_payable on dues_order (member) where state = 'Open';
create index dues_order_member on dues_order (member, at);
create index dues_order_next on dues_order (next_at) where next_at is not null;
create index dues_order_paid on dues_order (books, channel, paid_at);
create index dues_order_unclear on dues_order (books) where state in ('Open', 'Unmatched');

create table dues_refund (
    id ctext not null primary key,
    payment ctext not null,
    fen bigint not null,
    at bigint not null,
    tries bigint not null default 0,
    next_at bigint,
    done_at bigint
);
create index dues_refund_payment on dues_refund (payment);
create index dues_refund_next on dues_refund (next_at) where next_at is not null;

-- The receipt for an order has the order's id.
create table dues_receipt (
    id ctext not null primary key,
    member ctext not null,
    books ctext not null,
    year bigint not null,
    number bigint not null,
    node ctext not null,
    branch ctext not null,
    name ctext not null,
    channel ctext not null,
    fen bigint not null,
    bill ctext not null,
    at bigint not null,
    entered_by ctext,
    banked_at bigint,
    voided_at bigint,
    unique (books, year, number)
);
create index dues_receipt_member on dues_receipt (member, at);
create index dues_receipt_cash on dues_receipt (node) where channel = 'Cash' and banked_at is null and voided_at is null;

-- A link with which a relative pays. Only its hash is kept.
create table dues_link (
    member ctext not null primary key,
    sha256 ctext not null unique,
    last_month ctext not null,
    expires_at bigint not null
);

create table dues_notice (
    member ctext not null,
    at bigint not null,
    kind ctext not null,
    officer ctext not null,
    primary key (member, at, kind, officer)
);

-- The first day whose statement is not matched yet.
create table statement_due (
    books ctext not null,
    channel ctext not null,
    day ctext not null,
    next_at bigint not null,
    primary key (books, channel)
);

-- id is that of the order or refund. fen is what the provider says, booked what Hub has; refunds are negative.
create table statement_line (
    books ctext not null,
    id ctext not null,
    channel ctext not null,
    day ctext not null,
    fen bigint not null,
    fee bigint not null,
    booked bigint not null,
    state ctext not null,
    primary key (books, id)
);
create index statement_line_day on statement_line (books, day);
create index statement_line_open on statement_line (books) where state in ('OnlyHub', 'Differs');
