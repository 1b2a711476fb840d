using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>How remedies reach the people whom they concern.</summary>
public sealed class RemedyData(HubDatabase database) : IFeature, IPersonalData, INoticeSource
{
    // A reason about dues may speak of income, so it is withheld like the dues themselves.
    private const string AboutDues = "kind in ('Dues', 'CardDues')";
    private const string Own = "select kind, was, was_reason, reason, made_name as officer, at from remedy";

    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "remedies",
                "撤回与更正",
                ["remedy"],
                $"{Own} where member = @Member and not ({AboutDues}) order by at, id"
            ),
            new(
                "duesRemedies",
                "党费事项的撤回",
                [],
                $"{Own} where member = @Member and {AboutDues} order by at, id",
                IdentityLock.IsOn
            ),
        ];

    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"remedy where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var rows = await database.Query<(string Id, RemedyKind Kind, string Reason, string Name, DateTimeOffset At)>(
            $"""
            select id, kind, reason, made_name, at from remedy
            where member = {request.Member} and at > {request.Since} order by at desc, id limit {Paging.Default}
            """,
            cancellation
        );
        var isLocked = rows.Any(static it => IsAboutDues(it.Kind)) && await IdentityLock.IsOn(database, request.Member);
        return rows.Select(it => new NoticeView(NoticeKind.Remedied, it.Id, "", "", it.At)
        {
            Variant = $"{it.Kind}",
            Name = it.Name,
            Why = isLocked && IsAboutDues(it.Kind) ? null : it.Reason,
        });
    }

    private static bool IsAboutDues(RemedyKind kind) => kind is RemedyKind.Dues or RemedyKind.CardDues;
}
