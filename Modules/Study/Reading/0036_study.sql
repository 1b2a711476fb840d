-- What nodes publish. study_item is what its writers work on and what has become of it; readers see study_text.
create table study_item (
    id ctext not null primary key,
    node ctext not null,
    col ctext not null,
    stage ctext not null,
    -- Raised by every change of the working text, so that nobody writes over what they have not seen.
    revision bigint not null,
    title ctext not null,
    body ctext not null,
    author ctext not null,
    source ctext not null,
    link ctext not null,
    reprint bigint not null,
    open bigint not null,
    topics ctext not null,
    studio ctext,
    -- When it is to appear; null: as soon as it is released.
    plan_at bigint,
    -- What was wrong, where a released text is changed.
    reason ctext not null,
    edited_name ctext not null,
    edited_at bigint not null,
    -- Of an article that a member sent in: whose it is, until when there is to be an answer, and why it was sent back.
    member ctext,
    member_name ctext,
    due_at bigint,
    answer ctext not null default '',
    -- The text that readers see; 0: none yet.
    version bigint not null default 0,
    -- The number of the last change that readers see.
    changed bigint not null default 0,
    withdrawn_at bigint,
    withdrawn_why ctext,
    -- An emergency, published by one officer alone until another one signs it.
    urgent_at bigint,
    urgent_by ctext,
    urgent_why ctext,
    signed_at bigint,
    alarmed_at bigint
);
create index study_item_node on study_item (node, edited_at);
create index study_item_changed on study_item (changed);
create index study_item_stage on study_item (stage, node) where stage = 'Review';
create index study_item_urgent on study_item (urgent_at) where urgent_at is not null;
create index study_item_member on study_item (member, edited_at) where member is not null;
create index study_item_studio on study_item (studio) where studio is not null;

-- Every text that was released, as it was.
create table study_text (
    item ctext not null,
    version bigint not null,
    title ctext not null,
    body ctext not null,
    lead ctext not null,
    minutes bigint not null,
    author ctext not null,
    source ctext not null,
    link ctext not null,
    reprint bigint not null,
    open bigint not null,
    topics ctext not null,
    studio ctext,
    editor ctext not null,
    reason ctext not null,
    at bigint not null,
    primary key (item, version)
);

-- Where and from when on an item stands: with the node that made it, and with those that took it over.
create table study_place (
    node ctext not null,
    item ctext not null,
    col ctext not null,
    at bigint not null,
    primary key (node, item)
);
create index study_place_node on study_place (node, at);
create index study_place_item on study_place (item);
create index study_place_at on study_place (at);

-- Who wrote on the text since it was last released, and who has approved which revision.
create table study_writer (
    item ctext not null,
    member ctext not null,
    primary key (item, member)
);
create table study_review (
    item ctext not null,
    revision bigint not null,
    member ctext not null,
    at bigint not null,
    primary key (item, revision, member)
);

-- How many have to approve a node's texts; no row: the usual.
create table study_policy (
    node ctext not null primary key,
    reviewers bigint not null
);

create table study_studio (
    id ctext not null primary key,
    node ctext not null,
    name ctext not null,
    about ctext not null,
    at bigint not null
);
create index study_studio_node on study_studio (node);

-- What a node offers its members to read on a day.
create table study_pick (
    day ctext not null,
    node ctext not null,
    item ctext not null,
    primary key (day, node)
);

-- Which text a member has opened, and how far down they got, in thousandths.
create table study_opened (
    member ctext not null,
    item ctext not null,
    version bigint not null,
    place bigint not null,
    at bigint not null,
    primary key (member, item)
);
create index study_opened_item on study_opened (item);

-- Topics that a member has chosen, and nodes that they follow.
create table study_choice (
    member ctext not null,
    kind ctext not null,
    value ctext not null,
    primary key (member, kind, value)
);
create index study_choice_value on study_choice (value, member) where kind = 'Node';

-- One row: raised by every change that readers see, so that all web nodes find out with one small question.
create table study_state (
    id bigint not null primary key,
    version bigint not null
);
insert into study_state (id, version) values (1, 0);
