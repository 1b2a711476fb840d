-- An office's own Word form for minutes. It holds for the organisations below too, unless they have their own.
create table record_form (
    node ctext not null primary key,
    media ctext not null,
    made_by ctext not null,
    at bigint not null
);
