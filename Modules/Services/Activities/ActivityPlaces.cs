using System.Text.Json.Serialization;

namespace Modules.Services;

/// <param name="Option">Which task or time, from 0. Who has another one gives that up.</param>
internal sealed record JoinActivity(string? RequestId, int Option);

[method: ExplicitConstructor]
internal sealed record OptionView(
    int Nth,
    string Title,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    int Places,
    int Taken,
    int Waiting
);

/// <param name="Position">On the waiting list, from 1; 0 with a place.</param>
[method: ExplicitConstructor]
internal sealed record OwnSignUp(int Option, int Position);

[method: ExplicitConstructor]
internal sealed record SignedUpPerson(string Member, string Name, string Unit, int Option, bool Placed);

/// <param name="Node">Where the look is put on record.</param>
internal sealed record SignUpList([property: JsonIgnore] string Node, IReadOnlyList<SignedUpPerson> People);

/// <summary>
/// Places and the waiting list. Who gets a place is decided in SQL, inside the transaction, so nothing is overbooked.
/// </summary>
internal sealed class ActivityPlaces(
    CommandRunner commands,
    HubDatabase database,
    ActivityStore store,
    ActivityNotices notices
) : IFeature
{
    public Task<Refusal?> Join(Actor actor, string id, JoinActivity request) =>
        commands.Run(actor.Member, request.RequestId, $"join {id} {request.Option}", async now =>
        {
            if (await store.Visible(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            var own = await Find(actor.Member, id);
            var refusal =
                row.State != ActivityState.Open ? ActivityRefusals.NotOpen
                : row.MembersOnly && !Rights.IsPartyMember(actor.Category) ? ActivityRefusals.MembersOnly
                : (await Options(id)).FirstOrDefault(it => it.Nth == request.Option) is not { } option
                    ? ActivityRefusals.Options
                : option.EndsAt <= now ? ActivityRefusals.Over
                : null;
            return refusal is not null
                ? refusal
                : row.Lock()
                    .Must($"update activity set version = version where id = {id} and revision = {row.Revision}")
                    .Then(
                        own is null || own.Option == request.Option
                            ? new Changes()
                            : await Drop(row, actor.Member, own, now)
                    )
                    .May(
                        $"""
                        insert into activity_place (activity, member, choice, nth, placed, at)
                        values ({id}, {actor.Member}, {request.Option}, (select coalesce(max(nth), 0) + 1 from activity_place
                            where activity = {id}),
                            case when {Free(id, request.Option)} > 0 then 1 else 0 end, {now})
                        on conflict do nothing
                        """
                    );
        });

    public Task<Refusal?> Leave(Actor actor, string id, ActivityRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"leave {id}", async now => await store.Visible(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : await Find(actor.Member, id) is not { } own ? new Changes()
            : !row.Runs(now) || (await Options(id))[own.Option].EndsAt <= now ? ActivityRefusals.Over
            : row.Lock().Then(await Drop(row, actor.Member, own, now)));

    /// <summary>
    /// For the hosts alone, who share it. People who sign up are told that they give them their name.
    /// </summary>
    public async Task<SignUpList?> Roster(Actor actor, string id) =>
        await store.Visible(actor, id) is { } row && await store.HostedBy(actor, row) is { } host
            ? new SignUpList(
                host,
                await database.Query<SignedUpPerson>(
                    $"""
                    select p.member, m.name,
                        {BranchOfGroup.PlaceName($"n")} as unit, p.choice as "option", p.placed from activity_place p
                        join member m on m.id = p.member join node n on n.id = m.node
                    where p.activity = {id} order by p.choice, p.placed desc, p.nth
                    """
                )
            )
            : null;

    internal Task<IReadOnlyList<OptionView>> Options(string id) =>
        database.Query<OptionView>(
            $"""
            select o.nth, o.title, o.starts_at, o.ends_at, o.places,
                (select count(*) from activity_place p where p.activity = o.activity and p.choice = o.nth
                    and p.placed = 1) as taken,
                (select count(*) from activity_place p where p.activity = o.activity and p.choice = o.nth
                    and p.placed = 0) as waiting
            from activity_option o where o.activity = {id} order by o.nth
            """
        );

    internal Task<OwnSignUp?> Find(string member, string id) =>
        database.First<OwnSignUp>(
            $"""
            select p.choice as "option", case when p.placed = 1 then 0 else (
                select count(*) from activity_place w where w.activity = p.activity and w.choice = p.choice
                    and w.placed = 0 and w.nth <= p.nth) end as "position"
            from activity_place p where p.activity = {id} and p.member = {member}
            """
        );

    internal async Task<Changes> MoveUp(ActivityRow row, int option, DateTimeOffset now)
    {
        Sql waiting =
            $"select member from activity_place where activity = {row.Id} and choice = {option} and placed = 0";
        Sql next = $"{waiting} order by nth limit {Free(row.Id, option)}";
        // Everyone who moves up gets a push. Open pages update anyway, so only the head of the list needs a direct notice.
        return (
            await notices.Send(
                new ActivityNotice(ActivityNews.Placed, row.Id, row.Title, "", now),
                next,
                $"{waiting} order by nth limit {Hosts.Found}"
            )
        ).May($"update activity_place set placed = 1 where activity = {row.Id} and member in ({next})");
    }

    private async Task<Changes> Drop(ActivityRow row, string member, OwnSignUp own, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"delete from activity_place where activity = {row.Id} and member = {member} and choice = {own.Option}"
            )
            .May(
                $"delete from activity_notice where member = {member} and subject = {row.Id} and news = {ActivityNews.Placed}"
            )
            .Then(await MoveUp(row, own.Option, now));

    private static Sql Free(string id, int option) =>
        $"""
            (select places - (select count(*) from activity_place where activity = {id} and choice = {option}
                and placed = 1) from activity_option where activity = {id} and nth = {option})
            """;
}
