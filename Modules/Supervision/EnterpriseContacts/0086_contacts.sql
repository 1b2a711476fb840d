-- Who speaks for an enterprise without an account. Of a personal link, only the hash is kept.
create table enterprise_contact (
    id ctext not null primary key,
    enterprise ctext not null references enterprise (id),
    name ctext not null,
    link ctext not null unique,
    given_by ctext not null,
    given_at bigint not null,
    until bigint not null,
    ended_at bigint
);
create index enterprise_contact_enterprise on enterprise_contact (enterprise, given_at);
create unique index enterprise_contact_running on enterprise_contact (enterprise) where ended_at is null;

create table contact_policy (
    version bigint not null primary key,
    pass_mark bigint not null,
    answer_days bigint not null,
    reason ctext not null,
    source ctext not null,
    since ctext not null
);

create table contract_filing (
    id ctext not null primary key,
    node ctext not null references node (id),
    -- The secretary; null where the enterprise named somebody who is none.
    member ctext,
    named ctext not null,
    -- Null where the secretary filed.
    contact ctext references enterprise_contact (id),
    kind ctext not null,
    effective_on ctext not null,
    text ctext not null,
    at bigint not null,
    late bigint not null,
    due_at bigint not null,
    state ctext not null,
    answer ctext not null default '',
    answered_by ctext,
    answered_at bigint
);
create index contract_filing_member on contract_filing (member, at);
create index contract_filing_contact on contract_filing (contact, at);
create index contract_filing_node on contract_filing (node, at);
create index contract_filing_open on contract_filing (node) where state = 'Open';

-- The post is that of the secretary of whichever organisation covers the enterprise.
create table selection (
    id ctext not null primary key,
    enterprise ctext not null references enterprise (id),
    title ctext not null,
    text ctext not null,
    -- Empty where the ability test is taken on paper.
    questions ctext not null,
    pass_mark bigint not null,
    at bigint not null,
    closes_at bigint not null,
    state ctext not null,
    -- Raised by everything that a decision may rely on, so that two at once are put in order.
    version bigint not null default 0,
    first_examiner ctext,
    second_examiner ctext,
    third_examiner ctext,
    examiners_at bigint,
    chosen ctext,
    result ctext,
    years bigint not null default 0,
    answer ctext not null default '',
    ended_at bigint
);
create index selection_enterprise on selection (enterprise, at);
create index selection_state on selection (state, closes_at);
create unique index selection_running on selection (enterprise) where state in ('Open', 'Chosen');

create table selection_application (
    id ctext not null primary key,
    selection ctext not null references selection (id),
    member ctext,
    link ctext unique,
    name ctext not null,
    phone ctext not null,
    statement ctext not null,
    recommended_by ctext,
    at bigint not null,
    -- Somebody who is recommended takes part only once they agree.
    agreed_at bigint,
    withdrawn_at bigint,
    enterprise_yes bigint,
    committee_yes bigint
);
create index selection_application_selection on selection_application (selection, at);
create index selection_application_member on selection_application (member) where member is not null;

create table selection_score (
    application ctext not null,
    part ctext not null,
    score bigint not null,
    -- Empty where the hub marked the test.
    given_by ctext not null,
    at bigint not null,
    primary key (application, part)
);

create table selection_dispute (
    application ctext not null,
    part ctext not null,
    text ctext not null,
    at bigint not null,
    due_at bigint not null,
    was bigint not null,
    answer ctext not null default '',
    answered_by ctext,
    answered_at bigint,
    primary key (application, part)
);
create index selection_dispute_open on selection_dispute (due_at) where answered_at is null;

create table attestation (
    id ctext not null primary key,
    enterprise ctext not null references enterprise (id),
    node ctext not null references node (id),
    bank ctext not null,
    purpose ctext not null,
    days bigint not null,
    at bigint not null,
    -- Who has consented: a contact, and a member.
    contact ctext,
    secretary ctext,
    -- Both parties print the QR code again, so the link is kept beside its hash.
    secret ctext,
    link ctext unique,
    statement ctext,
    signature ctext,
    issued_at bigint,
    -- Until when it waits for the second consent; once issued, until when it is valid.
    until bigint not null,
    revoked_by ctext,
    revoked_at bigint
);
create index attestation_enterprise on attestation (enterprise, at);
create index attestation_node on attestation (node, at);
create index attestation_waiting on attestation (until) where issued_at is null and revoked_at is null;
