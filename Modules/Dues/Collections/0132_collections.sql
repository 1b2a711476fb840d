-- The dues that a finance officer took from many people at once. Its sums follow from its receipts.
create table dues_collection (
    id ctext not null primary key,
    node ctext not null,
    way ctext not null,
    made_name ctext not null,
    at bigint not null
);
create index dues_collection_node on dues_collection (node, at);

-- A transfer is stored as cash that is banked at once, which older programs read and void correctly.
alter table dues_receipt add column way ctext;
alter table dues_receipt add column received_on ctext;
alter table dues_receipt add column collection ctext;
-- The hash of the line of an imported statement.
alter table dues_receipt add column line ctext;
create index dues_receipt_collection on dues_receipt (collection) where collection is not null;
create unique index dues_receipt_line on dues_receipt (line) where line is not null and voided_at is null;

-- A finance officer's own payment, until a second officer confirms it.
alter table dues_request add column way ctext;
alter table dues_request add column received_on ctext;
alter table dues_request add column line ctext;

-- The officer who last entered until when the member had paid before Hub.
alter table dues_account add column paid_until_by ctext;

-- Says more than kind, whose values older programs have to know.
alter table dues_notice add column topic ctext;
