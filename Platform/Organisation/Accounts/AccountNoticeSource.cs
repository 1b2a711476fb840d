using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>What changed about the ways into the member's account, and what is missing.</summary>
public sealed class AccountNoticeSource(HubDatabase database) : IFeature, INoticeSource
{
    private static readonly Sql IsChange =
        $"a.action in ('account.code', 'account.reset', 'account.staff-number', 'account.factor', 'account.factor-removed')";

    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow(
            $"audit a where a.subject = {request.Member} and {IsChange} and a.at > {request.Since}",
            $"factor_duty where member = {request.Member}",
            $"({Passwordless(request.Member)}) sessions",
            $"inbox where member = {request.Member} and place = {Notification.Place} and at > {request.Since}"
        );

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var changes = await AccountChanges(request.Member, request.Since, cancellation);
        var factors = await FactorDue(request.Member, cancellation);
        var passwords = await NoPassword(request.Member, cancellation);
        var devices = await Devices(request.Member, request.Since, cancellation);
        return
        [
            .. changes.Select(static change => new NoticeView(
                KindOf(change),
                $"{change.Id}",
                change.Node,
                change.NodeName,
                change.At
            )
            {
                Name = change.ByName,
            }),
            .. factors.Select(static due => new NoticeView(
                NoticeKind.FactorDue,
                "factor",
                "",
                "",
                due - FactorDuty.Grace
            )
            {
                OpensAt = due,
            }),
            .. passwords.Select(static at => new NoticeView(NoticeKind.NoPassword, "password", "", "", at)),
            .. devices.Select(static device => new NoticeView(
                NoticeKind.Device,
                $"{device.At.ToUnixTimeMilliseconds()}",
                "",
                "",
                device.At
            )
            {
                Name = device.Name,
            }),
        ];
    }

    private Task<IReadOnlyList<NewDevice>> Devices(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation
    ) => database.Query<NewDevice>(NewDevice.Get(member, since), cancellation);

    /// <summary>
    /// From when on the member needs the second factor that they have not set up yet: one moment, or none.
    /// </summary>
    private Task<IReadOnlyList<DateTimeOffset>> FactorDue(string member, CancellationToken cancellation) =>
        database.Query<DateTimeOffset>(
            $"select d.due_at from factor_duty d where d.member = {member} and not {SecondFactors.Has($"d.member")}",
            cancellation
        );

    /// <summary>Since when the company has been the member's only way in: one moment, or none.</summary>
    private Task<IReadOnlyList<DateTimeOffset>> NoPassword(string member, CancellationToken cancellation) =>
        database.Query<DateTimeOffset>($"{Passwordless(member)} order by s.opened_at limit 1", cancellation);

    private static Sql Passwordless(string member) =>
        $"""
            select s.opened_at from session s join credential c on c.member = s.member
            where s.member = {member} and s.provider is not null and (c.hash = '' or c.must_change = 1)
            """;

    private Task<IReadOnlyList<AccountChange>> AccountChanges(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        database.Query<AccountChange>(
            $"""
            select a.id, a.at, a.action, coalesce(who.name, '') as by_name, n.id as node, n.name as node_name
            from audit a join member m on m.id = a.subject join node n on n.id = m.node
                left join member who on who.id = a.actor
            where a.subject = {member} and {IsChange} and a.at > {since}
            order by a.id desc limit {Paging.Default}
            """,
            cancellation
        );

    private static NoticeKind KindOf(AccountChange it) =>
        it.Action switch
        {
            AccountActions.Reset => NoticeKind.Reset,
            AccountActions.StaffNumber => NoticeKind.StaffNumber,
            FactorActions.Change => NoticeKind.Factor,
            FactorActions.Remove => NoticeKind.FactorRemoved,
            _ => NoticeKind.Code,
        };
}

/// <summary>
/// Something changed about the ways into the member's account; <paramref name="ByName"/> is empty where the hub's
/// operator did it.
/// </summary>
[method: ExplicitConstructor]
public sealed record AccountChange(
    long Id,
    DateTimeOffset At,
    string Action,
    string ByName,
    string Node,
    string NodeName
);
