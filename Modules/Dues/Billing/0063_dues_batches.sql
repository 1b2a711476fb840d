-- What the ledger holds of each payer's money and those who see payers' names do not see yet. A debit is positive.
-- node is the branch, or the committee where a branch has too few payers for batches of its own.
create table dues_waiting (
    books ctext not null,
    year bigint not null,
    account ctext not null,
    node ctext not null,
    member ctext not null,
    fen bigint not null,
    at bigint not null,
    primary key (books, year, account, node, member)
);

-- The dues of five or more payers, and the month in which they were released.
create table dues_batch (
    id ctext not null primary key,
    node ctext not null,
    month ctext not null,
    fen bigint not null
);
create index dues_batch_month on dues_batch (month, node);

-- The requests that tell an officer who has paid or who has not.
create index dues_request_named on dues_request (desk) where kind in ('Dispute', 'Case', 'Late');
