using Modules.Services;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Services;

public abstract partial class ActivitySuite
{
    private static readonly BidCriterion[] Criteria = [new("内容", 50), new("组织", 30), new("经费", 20)];

    [Fact]
    public async Task Of_50_units_that_claim_an_activity_at_once_one_hosts_it()
    {
        var (id, units) = (await SeekAsync(HostingMode.Claim), await FiftyUnitsAsync());
        var answers = await AtOnceAsync(units, it => HostAsync(it, id));
        Assert.Equal(49, answers.Count(static it => it == ActivityRefusals.Claimed));
        Assert.Equal([$"支部{Array.IndexOf(answers, null)}"], (await ViewAsync(id, _member)).Brief.Hosts);
    }

    [Fact]
    public async Task On_the_rota_a_unit_that_declines_with_a_reason_stays_first_in_line()
    {
        var first = await SeekAsync(HostingMode.Rota);
        Assert.Equal(["asked"], await WaitingAsync<ActivityQueries>(_a));
        Assert.Equal(ActivityRefusals.NotAsked, await HostAsync(_b, first));
        Assert.Equal(
            ActivityRefusals.Reason,
            await Get<HostSearch>().Decline(_a, first, new DeclineHosting(NewId, _a.Node, " "))
        );
        Assert.Null(
            await Get<HostSearch>().Decline(_a, first, new DeclineHosting(NewId, _a.Node, "正在搬家"))
                ?? await HostAsync(_b, first)
        );

        foreach (var unit in new[] { _a, _c, _b })
        {
            GoTo(Today.AddDays(1));
            Assert.Null(await HostAsync(unit, await SeekAsync(HostingMode.Rota)));
        }
    }

    [Fact]
    public async Task An_organiser_who_declines_for_a_unit_is_named()
    {
        var id = await SeekAsync(HostingMode.Rota);
        Assert.Null(await Get<HostSearch>().Decline(_organiser, id, new DeclineHosting(NewId, _a.Node, "没有回音")));
        Assert.Null(await Get<HostSearch>().Decline(_b, id, new DeclineHosting(NewId, _b.Node, "正在搬家")));
        Assert.Equal([_organiser.Name, null, null], (await ViewAsync(id)).Hosts.Select(static it => it.EnteredBy));
    }

    [Fact]
    public async Task If_nobody_bids_the_rota_decides()
    {
        var id = await SeekAsync(HostingMode.Bid);
        Assert.Null(await BidAsync(_b, id) ?? await Get<Bidding>().Bid(_b, id, new PlaceBid(NewId, _b.Node)));
        await PassDeadlineAsync();
        Assert.True(
            await ViewAsync(id) is { Brief.Way: HostingMode.Rota, Hosts: [{ Name: "A", State: HostState.Asked }] }
        );
    }

    [Fact]
    public async Task Bids_are_sealed_until_the_deadline_and_three_jurors_give_79_00_and_77_33()
    {
        var id = await SeekAsync(HostingMode.Bid);
        Assert.Null(await BidAsync(_a, id) ?? await BidAsync(_b, id));
        Assert.Empty((await ViewAsync(id)).Contest!.Bids);
        Assert.Equal("A", Assert.Single((await ViewAsync(id, _a)).Contest!.Bids).Name);
        Assert.Equal(0, await Get<HubDatabase>().First<long>($"select count(*) from audit where actor = {_a.Member}"));
        await PassDeadlineAsync();
        Assert.Equal(ActivityRefusals.BidClosed, await BidAsync(_c, id));

        var jurors = await PeopleAsync(Enumerable.Repeat(_committee.Id, 3), Role.CommitteeMember);
        Assert.DoesNotContain(_a.Member, (await Get<Jury>().Choices(_organiser, id, null))!.Select(static it => it.Id));
        Assert.Equal(
            (ActivityRefusals.BidJurors, ActivityRefusals.BidJurors),
            (await NameAsync(id, jurors[..2]), await NameAsync(id, [.. jurors, _a]))
        );
        Assert.Null(await NameAsync(id, jurors));
        Assert.Equal(["mark"], await WaitingAsync<ActivityQueries>(jurors[0]));
        Assert.Equal(
            (ActivityRefusals.BidMarkRange, CommonRefusals.NotFound),
            (await MarkAsync(jurors[0], id, _a, 11, 0, 0), await MarkAsync(_c, id, _a, 1, 1, 1))
        );
        Assert.Null(await MarkAsync(jurors[0], id, _a, 8, 6, 9) ?? await MarkAsync(jurors[1], id, _a, 9, 7, 9));
        Assert.All((await ViewAsync(id)).Contest!.Bids, static bid => Assert.True(bid is { Marks: null, Total: null }));
        Assert.Null(await MarkAsync(jurors[2], id, _a, 7, 8, 9));
        Assert.Equal([79.00, null], await TotalsAsync(id));
        Assert.Equal(
            (ActivityRefusals.BidMarked, ActivityRefusals.BidMarking),
            (await MarkAsync(jurors[2], id, _a, 0, 0, 0), await Get<Jury>().Count(_organiser, id, Request))
        );
        Assert.Null(
            await MarkAsync(jurors[0], id, _b, 9, 7, 8)
                ?? await MarkAsync(jurors[1], id, _b, 8, 7, 8)
                ?? await MarkAsync(jurors[2], id, _b, 8, 7, 6)
        );
        Assert.Null(await Get<Jury>().Count(_organiser, id, Request));
        Assert.Equal([79.00, 77.33], await TotalsAsync(id));

        Assert.Equal(
            ActivityRefusals.BidReason,
            await Get<Bidding>().Award(_organiser, id, new AwardBid(NewId, _b.Node))
        );
        Assert.Null(await Get<Bidding>().Award(_organiser, id, new AwardBid(NewId, _b.Node, "A 的场地装修")));
        Assert.All([await NoticesAsync(_a), await NoticesAsync(_b)], static it =>
            Assert.True(it is [{ News: ActivityNews.AwardedOtherwise, Why: "A 的场地装修" }])
        );
        Assert.Equal(["B"], (await ViewAsync(id, _member)).Brief.Hosts);
    }

    [Fact]
    public async Task A_juror_who_misses_one_bid_is_left_out_for_all_and_a_draw_is_on_record()
    {
        var (id, jurors) = (
            await SeekAsync(HostingMode.Bid),
            await PeopleAsync(Enumerable.Repeat(_c.Node, 4), Role.CommitteeMember)
        );
        Assert.Null(await BidAsync(_a, id) ?? await BidAsync(_b, id));
        await PassDeadlineAsync();
        Assert.Null(await NameAsync(id, jurors) ?? await MarkAsync(jurors[3], id, _a, 10, 10, 10));
        Assert.All(
            await AtOnceAsync(jurors[..3], async it =>
                await MarkAsync(it, id, _a, 6, 6, 6) ?? await MarkAsync(it, id, _b, 6, 6, 6)
            ),
            Assert.Null
        );
        Assert.Equal([70.00, null], await TotalsAsync(id));

        await PassDeadlineAsync();
        Assert.Equal(ActivityRefusals.BidClosed, await MarkAsync(jurors[3], id, _b, 0, 0, 0));
        Assert.Null(await Get<Jury>().Count(_organiser, id, Request));
        var bids = (await ViewAsync(id)).Contest!.Bids;
        Assert.True(bids is [{ Total: 60, Lot: 1 }, { Total: 60, Lot: 2 }]);
        Assert.Equal(
            $"{id} {bids[0].Unit}",
            await Get<HubDatabase>()
                .First<string>(
                    $"select detail from audit where subject = {_committee.Id} and action = {ActivityActions.Draw}"
                )
        );
    }

    private Task<Refusal?> BidAsync(Actor actor, string id) =>
        Get<Bidding>().Bid(actor, id, new PlaceBid(NewId, actor.Node, "我们的方案"));

    private Task<Refusal?> NameAsync(string id, Actor[] jurors) =>
        Get<Jury>()
            .Name(_organiser, id, new NameJury(NewId, [.. jurors.Select(static it => it.Member)], Now.AddDays(1).Ms()));

    private Task<Refusal?> MarkAsync(Actor juror, string id, Actor bidder, params int[] marks) =>
        Get<Jury>().Mark(juror, id, new MarkBid(NewId, bidder.Node, marks));

    private async Task<double?[]> TotalsAsync(string id) =>
        [.. (await ViewAsync(id, _member)).Contest!.Bids.Select(static it => it.Total)];

    private Task PassDeadlineAsync()
    {
        hub.Clock.Advance(TimeSpan.FromHours(25));
        return Get<Bidding>().Run(hub.Grains, Now, default);
    }
}
