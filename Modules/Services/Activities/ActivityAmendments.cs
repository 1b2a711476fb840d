namespace Modules.Services;

/// <summary>Takes back the cancelling of an activity, or its award. People who have signed up keep their places.</summary>
internal sealed class ActivityAmendments(CommandRunner commands, HubDatabase database, ActivityStore store, Hosts hosts)
    : IFeature
{
    public Task<Refusal?> Restore(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"restore {id}", async now =>
        {
            if (await store.Visible(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            if (await CheckRestore(actor, row, now) is { } refusal)
            {
                return refusal;
            }

            var state = await StateToResume(row);
            // Cancelling wrote over the reason for the award.
            var awardReason =
                state == ActivityState.Open && row.Way == HostingMode.Bid
                    ? await database.First<string>($"select reason {Amendments.Standing(AmendmentKind.Award, id)}")
                    : null;
            return (state == ActivityState.Proposed ? HostSearch.Back(row) : row.Becomes(state))
                .Must($"update activity set reason = {awardReason ?? ""}, called_off_at = null where id = {id}")
                .Audit(ActivityActions.Restore, row.Node, id)
                .Then(await NotifyHosts(id))
                .Then(
                    Record(AmendmentKind.ActivityRestored, AmendmentKind.ActivityCancelled, row)
                        .By(actor, request.Reason, now)
                );
        });

    /// <summary>The marks and the order of the bids stay, and the organisers award it again.</summary>
    public Task<Refusal?> WithdrawAward(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw-award {id}", async now =>
        {
            if (await store.Organised(actor, id) is not { } row)
            {
                return CommonRefusals.NotFound;
            }

            if (await CheckWithdrawAward(row, now) is { } refusal)
            {
                return refusal;
            }

            var record = Record(AmendmentKind.AwardWithdrawn, AmendmentKind.Award, row) with
            {
                Was = string.Join('、', (await store.HostsOf(id)).Select(static it => it.Name)),
            };
            return row.Becomes(ActivityState.Judged)
                .Must($"update activity set reason = '' where id = {id} and not exists ({Rooms(id)})")
                .May($"delete from activity_host where activity = {id}")
                .Audit(ActivityActions.WithdrawAward, row.Node, id)
                .Then(await NotifyHosts(id))
                .Then(record.By(actor, request.Reason, now));
        });

    internal async Task<AmendmentKind[]> OpenTo(Actor actor, ActivityRow row, DateTimeOffset now)
    {
        if (row.State == ActivityState.Cancelled)
        {
            return await CheckRestore(actor, row, now) is null ? [AmendmentKind.ActivityRestored] : [];
        }

        return row.IsOrganiser(actor) && await CheckWithdrawAward(row, now) is null
            ? [AmendmentKind.AwardWithdrawn]
            : [];
    }

    private static DecisionRecord Record(AmendmentKind kind, AmendmentKind earlier, ActivityRow row) =>
        new(kind, row.Id, row.Title)
        {
            TakesBack = earlier,
            Audience = ActivityService.Involved(row.Id),
            Urgency = Urgency.Soon,
        };

    private static Sql Rooms(string id) => $"select id from gathering where activity = {id}";

    private async Task<Refusal?> CheckRestore(Actor actor, ActivityRow row, DateTimeOffset now)
    {
        if (!row.IsOrganiser(actor) && !await HasCancelledAsHost(actor, row))
        {
            return CommonRefusals.NotFound;
        }

        if (row.State != ActivityState.Cancelled)
        {
            return AmendmentRefusals.Nothing;
        }

        // Nobody revives a proposal that somebody else has withdrawn.
        if (row.Way is null && row.Proposer != actor.Member)
        {
            return ActivityRefusals.Over;
        }

        if (row.EndsAt <= now)
        {
            return AmendmentRefusals.Over;
        }

        return await hosts.Exist(row.Node) ? null : AmendmentRefusals.NodeEnded;
    }

    // A host does not overrule the organisers.
    private async Task<bool> HasCancelledAsHost(Actor actor, ActivityRow row) =>
        await store.HostedBy(actor, row with { State = ActivityState.Open }) is not null
        && await database.First<string>($"select actor {Amendments.Standing(AmendmentKind.ActivityCancelled, row.Id)}")
            == actor.Member;

    private async Task<Refusal?> CheckWithdrawAward(ActivityRow row, DateTimeOffset now)
    {
        if (row is not { State: ActivityState.Open, Way: HostingMode.Bid })
        {
            return AmendmentRefusals.Nothing;
        }

        if (!row.Runs(now))
        {
            return ActivityRefusals.Over;
        }

        return await database.First<string>(Rooms(row.Id)) is null ? null : ActivityRefusals.AwardUsed;
    }

    /// <summary>Follows from its hosts and bids, which cancelling leaves alone. Without its host it needs a new one.</summary>
    private async Task<ActivityState> StateToResume(ActivityRow row)
    {
        var units = await database.Query<(HostState State, bool HasEnded)>(
            $"""
            select h.state, case when n.dissolved_at is null then 0 else 1 end
            from activity_host h join node n on n.id = h.node
            where h.activity = {row.Id} and h.state <> {HostState.Declined}
            """
        );
        if (row.Way is null || units.Any(static it => it.HasEnded))
        {
            return ActivityState.Proposed;
        }

        if (units.Count > 0)
        {
            return units.All(static it => it.State == HostState.Agreed) ? ActivityState.Open : ActivityState.Seeking;
        }

        if (row.Way != HostingMode.Bid)
        {
            return ActivityState.Seeking;
        }

        if (await database.First<long>($"select count(standing) from activity_bid where activity = {row.Id}") > 0)
        {
            return ActivityState.Judged;
        }

        var jurors = await database.First<long>($"select count(*) from activity_juror where activity = {row.Id}");
        return row.DueAt is null || jurors > 0 ? ActivityState.Judging : ActivityState.Seeking;
    }

    private async Task<Changes> NotifyHosts(string id) =>
        (await store.HostsOf(id)).Aggregate(new Changes(), static (all, it) => all.NotifyWorklist(it.Node));
}
