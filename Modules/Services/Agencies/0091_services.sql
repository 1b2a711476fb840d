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
    -- The officer who issued it.
    linked_by ctext,
    created_at bigint not null
);
create index agency_contact_agency on agency_contact (agency);
create unique index agency_contact_secret on agency_contact (secret) where secret is not null;

-- What a case of the service desk asks for.
create table service_request (
    file ctext not null primary key,
    -- Null for something that the directory does not list.
    service ctext,
    -- Whose directory its parts are chosen from, also after the case has gone up.
    node ctext not null,
    -- Tells people at the counter apart when requests are pooled: a hash of name and phone number.
    visitor ctext,
    -- The consultation that it came from.
    question ctext,
    filed_at bigint not null
);
create index service_request_pool on service_request (service, filed_at);
create unique index service_request_question on service_request (question) where question is not null;
create index case_party_agency on case_party (side, due_at) where role = 'Consulted';

-- Requests up to here have had their answer to "shall we ask them to come and explain?".
alter table agency_service add column pooled_at bigint;

-- The clock of a consultation: since when its officer has it, who has been told of this wait, and when it acts next.
alter table consultation add column taken_at bigint;
alter table consultation add column stage ctext not null default 'Begun';
alter table consultation add column wakes_at bigint;
-- The member has asked the committee above, too: the two consultations name each other.
alter table consultation add column above ctext;
alter table consultation add column below ctext;
update consultation set wakes_at = waiting_since where waiting_since is not null;
create index consultation_wakes on consultation (wakes_at) where wakes_at is not null;
create index consultation_waiting on consultation (waiting_since) where waiting_since is not null;

-- Desk hours are policy: whole hours of working days.
create table desk_hours (
    version bigint not null primary key,
    opens bigint not null,
    closes bigint not null,
    starts ctext not null,
    source ctext not null,
    set_by ctext not null,
    set_at bigint not null
);

-- Who is alerted outside desk hours: a week each, in the order of the lines, beginning on that Monday.
create table desk_rota (
    node ctext not null primary key,
    officers ctext not null,
    monday ctext not null
);
