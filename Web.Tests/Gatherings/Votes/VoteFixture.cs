using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>
/// A members' meeting with "officer" in the chair and "member" on site, one closed vote and an open one, and a request
/// for an exclusion, and a 补录 that was withdrawn.
/// </summary>
public sealed record VoteFixture(string Meeting = "g-none")
{
    public const string Open = "v-open";
    private const string Closed = "v-closed";
    private const string Exclusion = "ex-matrix";
    private const string Backfill = "bf-matrix";
    private static readonly string[] Parts =
    [
        "/votes",
        "/vote-desk",
        "/announced-votes",
        "/opinions",
        "/exclusions/",
        "Cast",
    ];

    public static async Task<VoteFixture> SetAsync(HubServer hub, Func<string, bool> speaks)
    {
        if (speaks("/backfills/"))
        {
            await hub
                .Services.GetRequiredService<HubDatabase>()
                .Execute(
                    $"""
                    insert into backfill_batch (id, node, state, entered_by, entered_name, at)
                    values ({Backfill}, {Tenant.Branch}, 'Withdrawn', {Tenant.Officer.Id}, '', 0) on conflict do nothing
                    """
                );
        }

        if (!Parts.Any(speaks))
        {
            return new VoteFixture();
        }

        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute(
                $"""
                insert into exclusion (id, node, member, ground, state, asked_by, asked_at, reason)
                values ({Exclusion}, {Tenant.Branch}, {Tenant.MustChange.Id}, 'Abroad', 'Asked', {Tenant.Officer.Id}, 0, '') on conflict do nothing
                """
            );
        var (id, chair) = (await SeatAsync(hub), await hub.ActorAsync(Tenant.Officer));
        foreach (var order in new VoteStep[] { Motion(Closed), new CloseVote(Closed), Motion(Open) })
        {
            Assert.Null((await hub.GrainFactory.GetGrain<IGatheringGrain>(id).RunVoteStep(chair, order)).Refusal);
        }

        return new VoteFixture(id);

        static OpenVote Motion(string vote) =>
            new(new VoteRequest(vote, Motions.Resolution, VoteMethod.Open, Title: "年度计划"));
    }

    /// <summary>Opens a members' meeting with two of its three voters on site, and returns its id.</summary>
    public static async Task<string> SeatAsync(HubServer hub)
    {
        var (id, chair) = (TestGatherings.NewId(), await hub.ActorAsync(Tenant.Officer));
        using var officer = await hub.CallAsync(Tenant.Officer);
        (
            await officer.PostAsync(
                "/api/gatherings",
                $$"""{"id":"{{id}}","node":"{{Tenant.Branch}}","type":"branchMeeting","topic":"党员大会"}"""
            )
        ).Expect(HttpStatusCode.Created);
        await hub
            .GrainFactory.GetGrain<IGatheringGrain>(id)
            .Submit("test", [new MarkOnSite(chair, chair.Member, true), new MarkOnSite(chair, Tenant.Member.Id, true)]);
        return id;
    }

    public string? Target(string path) =>
        path.Split('/') switch
        {
            [_, _, "exclusions", _] => $"/api/exclusions/{Exclusion}",
            [_, _, "backfills", "{id}", ..] => path.Replace("{id}", Backfill, StringComparison.Ordinal),
            [_, _, "unseen", _, var step] => $"/api/unseen/{Tenant.Spare.Id}/{step}",
            [_, _, "gatherings", _, "votes", _, var step] =>
                $"/api/gatherings/{Meeting}/votes/{(step == "names" ? Closed : Open)}/{step}",
            [_, _, "gatherings", _, var part] when Parts.Contains("/" + part) => $"/api/gatherings/{Meeting}/{part}",
            _ => null,
        };

    // Outside the meeting, those who may ask for what a rule refuses, so that nothing changes for later rows.
    public static string? Body(string row) =>
        row switch
        {
            "POST /api/gatherings/{id}/votes" =>
                """{"id":"v-next","topic":"resolution","method":"open","title":"预算"}""",
            "POST /api/gatherings/{id}/votes/{vote}/void" => """{"reason":"表述有误"}""",
            "POST /api/gatherings/{id}/votes/{vote}/count" =>
                """{"issued":0,"returned":0,"valid":0,"invalid":0,"lines":[]}""",
            "POST /api/gatherings/{id}/announced-votes" or "POST /api/gatherings/{id}/opinions" =>
                """{"subject":"m-none","on":true,"choice":"aye"}""",
            "POST /api/gatherings/{id}/record"
            or "POST /api/gatherings/{id}/record/discard"
            or "POST /api/backfills/{id}/decide"
            or "POST /api/backfills/{id}/void" => $$"""{"requestId":"{{Moves.Request()}}"}""",
            "POST /api/nodes/{id}/backfills" => $$"""{"requestId":"{{Moves.Request()}}","type":"branchMeeting"}""",
            "POST /api/nodes/{id}/duties/reason" => $$"""{"requestId":"{{Moves.Request()}}","reason":"busy"}""",
            "POST /api/nodes/{id}/talks" => $$"""{"requestId":"{{Moves.Request()}}","member":"{{Tenant.Spare.Id}}"}""",
            "POST /api/nodes/{id}/activist-reviews" =>
                $$"""{"requestId":"{{Moves.Request()}}","member":"{{Tenant.Activist.Id}}"}""",
            "POST /api/duty-policy"
            or "POST /api/nodes/{id}/seen-policy"
            or "POST /api/unseen/{id}/answer"
            or "POST /api/me/life/contact"
            or "POST /api/me/talks/{id}/deny" => $$"""{"requestId":"{{Moves.Request()}}","declines":true}""",
            "POST /api/nodes/{id}/exclusions" =>
                $$"""{"requestId":"{{Moves.Request()}}","member":"{{Tenant.Spare.Id}}","ground":"abroad"}""",
            "POST /api/exclusions/{id}" => $$"""{"requestId":"{{Moves.Request()}}","state":"declined"}""",
            "POST /api/meeting-policy"
            or "POST /api/nodes/{id}/phone-votes"
            or "POST /api/members/{id}/introducers"
            or "POST /api/members/{id}/approval"
            or "POST /api/nodes/{id}/admission-authority"
            or "POST /api/members/{id}/review" => $$"""{"requestId":"{{Moves.Request()}}"}""",
            _ => null,
        };
}
