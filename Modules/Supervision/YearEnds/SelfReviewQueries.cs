using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>对照检查材料</summary>
/// <param name="At">When it was last changed.</param>
[method: ExplicitConstructor]
internal sealed record SelfReview(
    string Id,
    string Member,
    string Name,
    [property: JsonIgnore] string Node,
    [property: PrivateText(By = "Member", At = "At")] string Text,
    [property: JsonIgnore, PrivateText(By = "Member", At = "At")] string? Media,
    [property: PrivateText(By = "Member", At = "At")] string? FileName,
    DateTimeOffset At
);

[method: ExplicitConstructor]
internal sealed record SelfReviewReader(string Member, string Name, Role Role);

/// <param name="Readers">Who reads it besides its author, as the posts are held today.</param>
internal sealed record OwnSelfReview(
    int Year,
    int[] Years,
    bool MayHandIn,
    SelfReview? Review,
    SelfReviewReader[] Readers,
    bool IsWithFormerBranch
);

/// <param name="At">Absent while nothing is handed in.</param>
/// <param name="Review">Only for its readers.</param>
internal sealed record SelfReviewLine(
    string Member,
    [property: NameOf("Member", Also = ["Review"])] string Name,
    DateTimeOffset? At,
    SelfReview? Review
);

/// <summary>A self-review is read by its author and by the branch's own secretary, deputies and 组织委员.</summary>
internal sealed class SelfReviewQueries(
    HubDatabase database,
    YearEndAccess access,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public async Task<OwnSelfReview> Own(Actor actor, int year)
    {
        var review = await Find(actor.Member, year);
        var readers = await Readers(review?.Node ?? actor.Branch.Id);
        return new OwnSelfReview(
            year,
            access.Years,
            await MayHandIn(actor),
            review,
            [
                .. readers
                    .Where(it => it.Member != actor.Member)
                    .OrderBy(static it => it.Role)
                    .DistinctBy(static it => it.Member),
            ],
            review is not null && review.Node != actor.Branch.Id
        );
    }

    /// <summary>The Party members at the time when the year is closed, and anybody else who has handed one in.</summary>
    public async Task<SelfReviewLine[]> Lines(OpenYear year)
    {
        var closed = calendar.At(ClosingYear.LastDay(year.Year), TimeOnly.MinValue);
        var expected = await access.PartyMembers(
            year.Node.Id,
            new[] { closed, year.Node.EndedAt?.AddMilliseconds(-1) ?? clock.Now() }.Min()
        );
        var handed = (await Where($"r.node = {year.Node.Id} and r.year = {year.Year}")).ToDictionary(static it =>
            it.Member
        );
        var reads = await Reads(year.Place.Reader, year.Node.Id);
        return
        [
            .. expected
                .UnionBy(handed.Values.Select(static it => new NamedPerson(it.Member, it.Name)), static it => it.Member)
                .Select(it =>
                {
                    var review = handed.GetValueOrDefault(it.Member);
                    return new SelfReviewLine(it.Member, it.Name, review?.At, reads ? review : null);
                }),
        ];
    }

    public async Task<SelfReview?> Open(Actor actor, string id) =>
        await Where($"r.id = {id}") is [var it] && (it.Member == actor.Member || await Reads(actor, it.Node))
            ? it
            : null;

    internal async Task<SelfReview?> Find(string member, int year) =>
        await Where($"r.member = {member} and r.year = {year}") is [var it] ? it : null;

    internal async Task<bool> MayHandIn(Actor actor) =>
        Rights.IsPartyMember(actor.Category)
        && await database.First<string>(
            $"select id from node where id = {actor.Branch.Id} and kind in ('Branch', 'JointBranch')"
        )
            is not null;

    // The list that the author is shown also decides, so the two cannot differ.
    private async Task<bool> Reads(Actor actor, string node) =>
        (await Readers(node)).Any(it => it.Member == actor.Member);

    private Task<IReadOnlyList<SelfReviewReader>> Readers(string node) =>
        database.Query<SelfReviewReader>(
            $"""
            select o.member, m.name, o.role from office o join member m on m.id = o.member
            where o.node = {node} and o.role in ('Secretary', 'Deputy', 'Organisation') and o.ended_at is null
                and (o.until is null or o.until > {clock.Now()}) and not {LeaverRows.IsPaused($"o.member")}
            order by o.member
            """
        );

    private Task<IReadOnlyList<SelfReview>> Where(Sql which) =>
        database.Query<SelfReview>(
            $"""
            select r.id, r.member, m.name, r.node, r.text, r.media, f.name as file_name, r.at
            from self_review r join member m on m.id = r.member left join media f on f.id = r.media
            where {which} order by r.id
            """
        );
}
