-- At most one row: the address at which the top officers open a hub that has no setting Url. Links in messages lead there.
create table link_address (
    id bigint not null primary key,
    origin ctext not null
);
