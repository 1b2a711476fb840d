using Modules.Registry;

namespace Modules.Dues;

/// <summary>Dues follow a transfer whose acceptance is taken back. Paid months stay where they were booked.</summary>
internal sealed class TransferDues(HubCalendar calendar) : IFeature, ITransferDues
{
    public Changes Keep(string transfer, string member) =>
        new Changes().May(
            $"""
            insert into dues_month_kept (change, member, {RosterDues.Columns})
            select {transfer}, member, {RosterDues.Columns} from dues_month where member = {member} and receipt is null
            on conflict do nothing
            """
        );

    public Changes Restore(string transfer, string member, DateTimeOffset acceptedAt)
    {
        var month = calendar.DateOf(acceptedAt).FirstOfMonth();
        return new Changes()
            .May($"delete from dues_month where member = {member} and month > {month} and receipt is null and paid = 0")
            .Then(RosterDues.GiveBack(transfer, member, month));
    }
}
