-- Rows of dues_month as they were before a change of the roster, so that undoing it restores what was owed and paid.
create table dues_month_kept (
    change ctext not null,
    member ctext not null,
    month ctext not null,
    node ctext not null,
    fen bigint,
    policy bigint not null,
    first_due ctext,
    due ctext,
    paid bigint not null,
    receipt ctext,
    primary key (change, member, month)
);
