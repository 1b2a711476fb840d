-- The state of a member's reading grain. It exists only while the member reads; its totals then move to "reading".
create table reading_progress (
    member ctext not null primary key,
    at bigint not null,
    state text not null
);
create index reading_progress_at on reading_progress (at);
