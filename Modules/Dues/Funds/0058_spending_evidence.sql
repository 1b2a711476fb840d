-- What spending rests on: the uploaded invoice, and the gathering whose signed minutes hold the decision.
alter table fund_entry add column attachment ctext;
alter table fund_entry add column minutes ctext;
create index fund_entry_attachment on fund_entry (attachment);
