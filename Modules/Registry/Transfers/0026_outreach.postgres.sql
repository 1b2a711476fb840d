alter table outreach alter column transfer drop not null;
