-- A body in the directory of a committee, which serves everybody at and below that node. Rows are kept when they leave the directory.
create table agency (
    id ctext not null primary key,
    node ctext not null,
    -- Agency (outside the organisation), Desk (its own) or Unit (the organisation itself, with what it offers to attached units).
    kind ctext not null,
    name ctext not null,
    -- The directory's order.
    position bigint not null,
    created_at bigint not null,
    removed_at bigint
);
create index agency_node on agency (node, position);

create table agency_service (
    id ctext not null primary key,
    agency ctext not null,
    name ctext not null,
    -- The papers needed, one a line.
    papers ctext not null,
    -- The usual time, in working days.
    usual_days bigint not null,
    -- Further agencies that have to agree, their ids one a line.
    partners ctext not null,
    created_at bigint not null,
    removed_at bigint
);
create index agency_service_agency on agency_service (agency);

create table agency_contact (
    id ctext not null primary key,
    agency ctext not null,
    name ctext not null,
    phone ctext not null,
    -- The hash of the personal link; null while there is none.
    secret ctext,
    linked_at bigint,
    created_at bigint not null
);
create index agency_contact_agency on agency_contact (agency);
create unique index agency_contact_secret on agency_contact (secret) where secret is not null;
