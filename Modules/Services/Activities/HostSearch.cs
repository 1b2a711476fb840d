using System.Text.Json.Serialization;

namespace Modules.Services;

/// <param name="Hosts">Of <see cref="HostingMode.Joint"/>.</param>
/// <param name="Criteria">Of <see cref="HostingMode.Bid"/>, like <paramref name="Deadline"/>, which is in Unix milliseconds.</param>
internal sealed record SeekHost(
    string? RequestId,
    [property: JsonRequired] HostingMode Way,
    [Optional] string[]? Hosts,
    [Optional] BidCriterion[]? Criteria,
    [Optional] long? Deadline
);

internal sealed record DeclineHosting(string? RequestId, string? Unit, [Text(4_000, Lines = true)] string? Reason);

/// <summary>The ways to find a host. Bids have a service of their own.</summary>
internal sealed class HostSearch(
    CommandRunner commands,
    HubDatabase database,
    ActivityStore store,
    Hosts hosts,
    ActivityNotices notices
) : IFeature
{
    private const int MinJoint = 2;
    private const int MaxJoint = 6;

    public Task<Refusal?> Seek(Actor actor, string id, SeekHost request) =>
        commands.Run(actor.Member, request.RequestId, $"seek {id} {request.Way}", async now => await store.Organised(
                actor,
                id
            )
                is not { } row
                ? CommonRefusals.NotFound
            : !row.Runs(now) ? ActivityRefusals.Over
            : row.State != ActivityState.Proposed ? ActivityRefusals.Changed
            : row.Becomes(ActivityState.Seeking)
                .Audit(ActivityActions.Seek, row.Node, id)
                .Must($"update activity set way = {request.Way}, due_at = null, reason = '' where id = {id}")
                .May($"delete from activity_host where activity = {id}")
                .Then(Bidding.Forget(id))
                .Then(
                    request.Way switch
                    {
                        HostingMode.Own => Insert(id, row.Node, HostState.Agreed, now)
                            .Then(await OpenIfAgreed(row, actor, now)),
                        HostingMode.Rota => await InviteNext(row, [], now) ?? (Changes)ActivityRefusals.NoUnits,
                        HostingMode.Joint => await InviteAll(row, actor, request.Hosts ?? [], now),
                        HostingMode.Bid => Bidding.Call(row, request, now),
                        _ => new Changes(),
                    }
                ));

    /// <summary>The organisers give up a way that leads nowhere. Sealed bids are owed their deadline.</summary>
    public Task<Refusal?> Rethink(Actor actor, string id, ActivityRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"rethink {id}", async _ => await store.Organised(actor, id)
                is not { } row
                ? CommonRefusals.NotFound
            : row is not { State: ActivityState.Seeking, Way: not HostingMode.Bid } ? ActivityRefusals.Changed
            : Back(row).Audit(ActivityActions.Seek, row.Node, id));

    /// <summary>A unit claims the activity, or agrees where it was asked.</summary>
    public Task<Refusal?> Accept(Actor actor, string id, UnitRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"host {id} {request.Unit}", async now =>
        {
            if (
                await store.Visible(actor, id) is not { } row
                || request.Unit is not { } unit
                || !Hosts.ActsFor(actor, unit)
            )
            {
                return CommonRefusals.NotFound;
            }

            var own = (await store.HostsOf(id)).FirstOrDefault(it => it.Node == unit)?.State;
            var changes = row.Lock().NotifyWorklist(unit).Audit(ActivityActions.Host, unit, id);
            return !row.Runs(now) ? ActivityRefusals.Over
                : own == HostState.Agreed ? new Changes()
                : row.State != ActivityState.Seeking
                    ? row.State == ActivityState.Open ? ActivityRefusals.Claimed
                        : ActivityRefusals.Changed
                : own == HostState.Asked
                    ? changes
                        .Must(
                            $"update activity_host set state = {HostState.Agreed} where activity = {id} and node = {unit} and state = {HostState.Asked}"
                        )
                        .Then(await OpenIfAgreed(row, actor, now))
                : row.Way == HostingMode.Claim && (await hosts.Below(actor, row.Node)).Any(it => it.Id == unit)
                    ? changes.Then(Insert(id, unit, HostState.Agreed, now)).Then(await OpenIfAgreed(row, actor, now))
                : ActivityRefusals.NotAsked;
        });

    /// <summary>
    /// A unit declines or backs out; the organisers do so, under their own name, for one that does not answer. That is no turn, so on the rota it stays
    /// first in line, and the next one is asked. Otherwise the organisers choose again. People who have signed up keep their places.
    /// </summary>
    public Task<Refusal?> Decline(Actor actor, string id, DeclineHosting request) =>
        commands.Run(actor.Member, request.RequestId, $"decline {id} {request.Unit}", async now =>
        {
            var all = await store.HostsOf(id);
            if (
                await store.Visible(actor, id) is not { } row
                || all.FirstOrDefault(it => it.Node == request.Unit) is not { } host
                || !(Hosts.ActsFor(actor, host.Node) || (host.State == HostState.Asked && row.IsOrganiser(actor)))
            )
            {
                return CommonRefusals.NotFound;
            }

            var reason = Texts.Required(() => request.Reason);
            if (
                (
                    !row.Runs(now) ? ActivityRefusals.Over
                    : host.State == HostState.Declined ? ActivityRefusals.Changed
                    : reason is null ? ActivityRefusals.Reason
                    : null
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            var next =
                row.Way == HostingMode.Rota ? await InviteNext(row, [.. all.Select(static it => it.Node)], now) : null;
            return new Changes()
                .NotifyWorklist(host.Node)
                .Audit(ActivityActions.Decline, host.Node, id)
                .Must(
                    $"""
                    update activity_host set state = {HostState.Declined}, reason = {reason},
                        entered_by = {(Hosts.ActsFor(actor, host.Node) ? null : actor.Member)}
                    where activity = {id} and node = {host.Node} and state = {host.State}
                    """
                )
                .Then(
                    next is not null
                        ? row.Becomes(ActivityState.Seeking).Then(next)
                        : Back(row)
                            .Then(
                                await notices.Send(
                                    ActivityNews.HostLeft,
                                    row,
                                    Hosts.Officers($"{row.Node}"),
                                    now,
                                    reason!
                                )
                            )
                );
        });

    /// <summary>The node's units as they stand in line now.</summary>
    internal async Task<HostUnit[]> Line(string node, string path, DateTimeOffset now)
    {
        var units = await hosts.OnRota(node, path);
        var turns = await database.Query<(string Node, DateTimeOffset At)>(
            $"""
            select h.node, h.at from activity_host h join activity a on a.id = h.activity
            where a.node = {node} and h.by_rota = 1 and (h.state = {HostState.Agreed} or (h.state = {HostState.Asked}
                and a.ends_at > {now})) and a.state in ('Seeking', 'Open')
            """
        );
        var names = units.ToDictionary(static it => it.Id, static it => it.Name);
        return Array.ConvertAll(
            Rota.Line(
                [.. units.Select(static it => new RotaMember(it.Id, it.Since))],
                turns.Select(static it => new RotaTurn(it.Node, it.At)),
                now
            ),
            id => new HostUnit(id, names[id])
        );
    }

    /// <summary>Null where no unit is left to ask.</summary>
    internal async Task<Changes?> InviteNext(ActivityRow row, string[] passed, DateTimeOffset now) =>
        (await Line(row.Node, row.Path, now)).FirstOrDefault(it => !passed.Contains(it.Id)) is { } unit
            ? await Invite(row, unit.Id, now, byRota: true)
            : null;

    /// <summary>
    /// Whether the last host has agreed is seen inside the transaction, so several may agree at once.
    /// </summary>
    internal async Task<Changes> OpenIfAgreed(ActivityRow row, Actor actor, DateTimeOffset now)
    {
        Sql proposer =
            $"select proposer from activity where id = {row.Id} and state = {ActivityState.Open} and proposer <> {actor.Member}";
        return new Changes()
            .May(
                $"""
                update activity set state = {ActivityState.Open}
                where id = {row.Id} and not exists (select 1 from activity_host where activity = {row.Id}
                    and state = {HostState.Asked})
                """
            )
            .Then(
                await notices.Send(
                    new ActivityNotice(ActivityNews.Hosted, row.Id, row.Title, "", now),
                    proposer,
                    $"{row.Proposer}"
                )
            );
    }

    internal static Changes Back(ActivityRow row) =>
        row.Becomes(ActivityState.Proposed)
            .Must($"update activity set way = null, due_at = null where id = {row.Id}")
            .May($"delete from activity_host where activity = {row.Id} and state <> {HostState.Declined}");

    public static Changes Insert(string id, string unit, HostState state, DateTimeOffset now, bool byRota = false) =>
        new Changes().Must(
            $"insert into activity_host (activity, node, state, by_rota, at) values ({id}, {unit}, {state}, {byRota}, {now})"
        );

    private async Task<Changes> Invite(ActivityRow row, string unit, DateTimeOffset now, bool byRota = false) =>
        Insert(row.Id, unit, HostState.Asked, now, byRota)
            .NotifyWorklist(unit)
            .Then(await notices.Send(ActivityNews.Asked, row, Hosts.Officers($"{unit}"), now));

    private async Task<Changes> InviteAll(ActivityRow row, Actor actor, string[] units, DateTimeOffset now)
    {
        if (units.Length is < MinJoint or > MaxJoint || !await hosts.Exist(units))
        {
            return ActivityRefusals.Joint;
        }

        var changes = new Changes();
        foreach (var unit in units)
        {
            changes.Then(
                Hosts.ActsFor(actor, unit) ? Insert(row.Id, unit, HostState.Agreed, now) : await Invite(row, unit, now)
            );
        }

        return changes.Then(await OpenIfAgreed(row, actor, now));
    }
}
