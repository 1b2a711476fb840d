using Dapper;
using Grains.Tests.Core;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Cases;

public sealed class SqliteConsultationGrainTests(SqliteGrains hub)
    : ConsultationGrainSuite(hub),
        IClassFixture<SqliteGrains>;

public sealed class PostgresConsultationGrainTests(PostgresGrains hub)
    : ConsultationGrainSuite(hub),
        IClassFixture<PostgresGrains>;

/// <summary>D10: a private thread between a member and the committee of the member's branch.</summary>
public abstract class ConsultationGrainSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly Scene _scene = new(hub.Database);
    private RosterNode _root = null!;
    private RosterNode _branch = null!;
    private Actor _asker = null!;
    private Actor _secretary = null!;
    private Actor _deputy = null!;
    private Actor _above = null!;
    private Actor _stranger = null!;

    private ConsultationQueries Consultations => hub.Services.GetRequiredService<ConsultationQueries>();

    public async Task InitializeAsync()
    {
        _root = await _scene.NodeAsync(kind: NodeKind.Committee);
        _branch = await _scene.NodeAsync(_root);
        _asker = await AddAsync(_branch);
        _secretary = await AddAsync(_branch, _branch, Role.Secretary);
        _deputy = await AddAsync(_branch, _branch, Role.Deputy);
        _above = await AddAsync(_branch, _root, Role.Secretary);
        _stranger = await AddAsync(_branch);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task A_question_waits_is_taken_answered_handed_over_closed_and_reopened()
    {
        var (id, grain) = await OpenAsync();
        Assert.Equal(ConsultationState.Waiting, (await ItAsync(id)).State);
        var requested = (await ItAsync(id)).WaitingSince;
        Assert.NotNull(requested);

        await Done(grain, new TakeInHand(_secretary));
        Assert.Equal(requested, (await ItAsync(id)).WaitingSince);
        Assert.Equal("consultation.taken", (await grain.Submit(new TakeInHand(_deputy))).Refusal?.Rule);
        await Done(grain, new Say(_secretary, "c-1", "您好", null));
        Assert.Null((await ItAsync(id)).WaitingSince);
        Assert.NotNull((await ItAsync(id)).FirstReplyAt);

        await Done(grain, new Say(_asker, "c-2", "还有", null));
        Assert.NotNull((await ItAsync(id)).WaitingSince);
        await Done(grain, new HandOver(_secretary, _deputy.Member));
        Assert.Equal(_deputy.Member, (await ItAsync(id)).Officer);
        Assert.Equal("consultation.hand", (await grain.Submit(new Say(_secretary, "c-3", "不该", null))).Refusal?.Rule);
        await Done(grain, new Say(_deputy, "c-3", "我来答复", null));

        Assert.Equal("consultation.open", (await grain.Submit(new Rate(_asker, true))).Refusal?.Rule);
        await Done(grain, new Settle(_deputy));
        await Done(grain, new Rate(_asker, false));
        Assert.False((await ItAsync(id)).Helped);
        Assert.Equal("consultation.closed", (await grain.Submit(new Say(_asker, "c-4", "等等", null))).Refusal?.Rule);
        await Done(grain, new Reopen(_asker));
        Assert.Equal(
            (ConsultationState.Taken, _deputy.Member),
            ((await ItAsync(id)).State, (await ItAsync(id)).Officer)
        );
        Assert.NotNull((await ItAsync(id)).WaitingSince);
        hub.Clock.Advance(TimeSpan.FromHours(8));
        Assert.True(await grain.Tick());
        await Done(grain, new ReferToServices(_secretary));
        await Done(grain, new GoOnAsRequest(_asker));
        Assert.Equal(
            Enumerable.Range(1, (await LogAsync(id)).Length).Select(n => (long)n),
            (await LogAsync(id)).Select(e => e.Seq)
        );
        Assert.Equal(
            Enum.GetValues<ConsultationEntryKind>().Order(),
            (await LogAsync(id)).Select(e => e.Kind).Distinct().Order()
        );
    }

    [Fact]
    public async Task A_consultation_is_not_there_for_anyone_but_the_asker_and_the_desk()
    {
        var (id, grain) = await OpenAsync();
        foreach (var other in new[] { _above, _stranger })
        {
            foreach (
                var command in new ConsultationCommand[]
                {
                    new Say(other, "c-9", "偷看", null),
                    new TakeInHand(other),
                    new HandOver(other, other.Member),
                    new Settle(other),
                    new Reopen(other),
                    new Rate(other, true),
                    new MarkRead(other, 1),
                }
            )
            {
                Assert.Equal("request.not-found", (await grain.Submit(command)).Refusal?.Rule);
            }

            Assert.Equal("request.not-found", (await grain.Open(Question(other))).Refusal?.Rule);
        }

        Assert.Equal(2, (await LogAsync(id)).Length);
        Assert.Equal("right.officer-only", (await grain.Submit(new TakeInHand(_asker))).Refusal?.Rule);
        Assert.Equal("consultation.member-only", (await grain.Submit(new Reopen(_secretary))).Refusal?.Rule);
        Assert.Equal(
            "consultation.officer",
            (await grain.Submit(new HandOver(_secretary, _above.Member))).Refusal?.Rule
        );
    }

    [Fact]
    public async Task Asking_again_with_the_same_id_opens_one_and_saying_again_makes_one_entry()
    {
        var (id, grain) = await OpenAsync();
        Assert.Null((await grain.Open(Question(_asker))).Refusal);
        Assert.Equal(
            "request.conflict",
            (await grain.Open(Question(_asker) with { Subject = "另一件事" })).Refusal?.Rule
        );
        var first = await Done(grain, new Say(_asker, "c-7", "一次", null));
        var second = await Done(grain, new Say(_asker, "c-7", "一次", null));
        Assert.Equal(first.Seq, second.Seq);
        Assert.Equal(3, (await LogAsync(id)).Length);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_is_not_known_to_be_stored_is_not_acknowledged_and_the_retry_makes_one_entry(bool written)
    {
        var (id, grain) = await OpenAsync();
        if (written)
        {
            hub.Commits.BreakAfter();
        }
        else
        {
            hub.Commits.BreakBefore();
        }

        string[] notKnown = ["hub.unavailable", "hub.uncertain"];
        Assert.Contains((await grain.Submit(new Say(_asker, "c-1", "只有一次", null))).Refusal?.Rule, notKnown);
        await hub.UpAsync();
        ConsultationAnswer again;
        do
        {
            again = await grain.Submit(new Say(_asker, "c-1", "只有一次", null));
        } while (again.Refusal?.Rule is "hub.overtaken" or "hub.unavailable" or "hub.uncertain");

        Assert.Null(again.Refusal);
        Assert.Equal(3, again.Seq);
        Assert.Single(await LogAsync(id), e => e.Text == "只有一次");
    }

    [Fact]
    public async Task An_answer_is_one_line_in_the_askers_inbox_until_it_is_read()
    {
        var (id, grain) = await OpenAsync();
        Assert.Equal(0, await WaitingAsync());
        await Done(grain, new Say(_secretary, "c-1", "带介绍信", null));
        var first = (await ItAsync(id)).FirstReplyAt;
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        await Done(grain, new Say(_secretary, "c-2", "和身份证", null));
        Assert.Equal(1, await WaitingAsync());

        // Who has read only the first may still miss the other.
        await Done(grain, new MarkRead(_asker, (await LogAsync(id)).Length - 1));
        Assert.Equal(1, await WaitingAsync());
        await Done(grain, new MarkRead(_asker, (await LogAsync(id)).Length));

        Assert.Equal(0, await WaitingAsync());
        Assert.Equal(
            first,
            await hub.Database.First<DateTimeOffset>(
                $"select at from inbox where place = {id} and member = {_asker.Member} and urgency = 'Soon'"
            )
        );

        // Who never read one is still told of what is said on another day.
        await Done(grain, new Say(_secretary, "c-3", "我问一下", null));
        await hub.Database.Execute($"update inbox set rang_at = at, next_at = null where place = {id}");
        hub.Clock.Advance(TimeSpan.FromDays(1));
        await Done(grain, new Say(_secretary, "c-4", "可以了", null));
        Assert.Equal(1, await WaitingAsync());

        async Task<long> WaitingAsync() =>
            await hub.Database.First<long>($"select count(*) from inbox where place = {id} and next_at is not null");
    }

    [Fact]
    public async Task Who_answers_first_has_it_in_hand()
    {
        var (id, grain) = await OpenAsync();
        await Done(grain, new Say(_deputy, "c-1", "带介绍信就行", null));
        Assert.Equal(_deputy.Member, (await ItAsync(id)).Officer);
        Assert.Equal(
            "consultation.hand",
            (await grain.Submit(new Say(_secretary, "c-1", "我也来", null))).Refusal?.Rule
        );
    }

    [Fact]
    public async Task Who_moves_to_another_branch_takes_what_is_new_out_of_the_old_desks_sight()
    {
        var (id, grain) = await OpenAsync();
        await Done(grain, new TakeInHand(_secretary));
        var heard = await ListenAsync(_secretary);
        var moved = await MoveAsync(_asker, await _scene.NodeAsync(_root, "第二支部"));

        Assert.Equal("consultation.moved", (await grain.Submit(new Say(moved, "c-5", "新情况", null))).Refusal?.Rule);
        Assert.Equal(
            "consultation.moved",
            (await grain.Submit(new Say(_secretary, "c-5", "还在吗", null))).Refusal?.Rule
        );
        // Reading is the member's own affair; of that too the old desk hears nothing.
        await Done(grain, new MarkRead(moved, 3));
        await MoveAsync(_asker, _branch);
        await Done(grain, new Say(_asker, "c-6", "回来了", null));
        var first = (ConsultationPush)(await heard.NextAsync()).Contents?.Single()!;
        Assert.Equal("回来了", Assert.Single(first.Entries).Text);
        Assert.Equal(4, (await LogAsync(id)).Length);
    }

    [Fact]
    public async Task Every_party_hears_of_each_entry_after_the_commit_and_nobody_else_does()
    {
        var (_, grain) = await OpenAsync();
        var parties = new[] { await ListenAsync(_asker), await ListenAsync(_secretary), await ListenAsync(_deputy) };
        var others = new[] { await ListenAsync(_above), await ListenAsync(_stranger) };

        await Done(grain, new TakeInHand(_secretary));
        await Done(grain, new Say(_secretary, "c-1", "在办", null));
        await Done(grain, new MarkRead(_asker, 4));

        foreach (var party in parties)
        {
            // Between silos one may overtake another; a device puts them in order by the head.
            var heard = new[] { await party.NextAsync(), await party.NextAsync(), await party.NextAsync() }.Select(
                static push => (ConsultationPush)push.Contents?.Single()!
            );
            var pushes = heard
                .OrderBy(static p => p.Consultation.Head)
                .ThenByDescending(static p => p.Entries.Length)
                .ToArray();
            Assert.Equal([1, 1, 0], pushes.Select(p => p.Entries.Length));
            Assert.Equal([3, 4, 4], pushes.Select(p => p.Consultation.Head));
            Assert.Contains(pushes[2].Consultation.Marks, m => m.Member == _asker.Member && m.Seq == 4);
        }

        foreach (var other in others)
        {
            await other.HeardNothingAsync();
        }
    }

    [Fact]
    public async Task A_secretary_who_asks_is_answered_by_the_others_of_the_committee()
    {
        var (id, grain) = await OpenAsync(_secretary);
        Assert.Equal(_branch.Id, (await ItAsync(id)).Node);
        Assert.Equal("right.officer-only", (await grain.Submit(new TakeInHand(_secretary))).Refusal?.Rule);
        await Done(grain, new TakeInHand(_deputy));
        Assert.Equal(
            "consultation.officer",
            (await grain.Submit(new HandOver(_deputy, _secretary.Member))).Refusal?.Rule
        );
    }

    [Fact]
    public async Task Without_a_committee_the_nearest_above_answers_and_without_any_nobody_is_asked()
    {
        var alone = await AddAsync(await _scene.NodeAsync(_root, "第三支部"));
        var (id, _) = await OpenAsync(alone);
        Assert.Equal(_root.Id, (await ItAsync(id)).Node);

        var lonely = await AddAsync(await _scene.NodeAsync());
        Assert.Equal("consultation.no-desk", (await Grain(NewId()).Open(Question(lonely))).Refusal?.Rule);
    }

    [Fact]
    public async Task Limits_refuse_with_a_sentence()
    {
        for (var n = 0; n < ConsultationLimits.MaxOpen; n++)
        {
            await OpenAsync();
        }

        Assert.Equal("consultation.too-many", (await Grain(NewId()).Open(Question(_asker))).Refusal?.Rule);
        Assert.Equal(
            "consultation.subject",
            (await Grain(NewId()).Open(Question(_stranger) with { Subject = new string('长', 101) })).Refusal?.Rule
        );
        Assert.Equal(
            "post.empty",
            (await Grain(NewId()).Open(Question(_stranger) with { Text = " \u202e " })).Refusal?.Rule
        );
        var (_, grain) = await OpenAsync(_stranger);
        for (var n = 1; n < ConsultationLimits.MessagesAMinute; n++)
        {
            await Done(grain, new Say(_stranger, $"c-{n}", "问", null));
        }

        Assert.Equal("post.too-fast", (await grain.Submit(new Say(_stranger, "c-x", "问", null))).Refusal?.Rule);
        hub.Clock.Advance(TimeSpan.FromMinutes(1));
        await Done(grain, new Say(_stranger, "c-x", "问", null));
    }

    private async Task<Actor> AddAsync(RosterNode node, RosterNode? of = null, Role role = default)
    {
        var member = await _scene.MemberAsync(node);
        if (of is not null)
        {
            await _scene.OfficeAsync(member, of, role);
        }

        return await ActorAsync(member.Id);
    }

    private async Task<Actor> ActorAsync(string member) =>
        (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(member, default))!;

    private async Task<Actor> MoveAsync(Actor who, RosterNode node)
    {
        using (var lease = await hub.Database.WriteAsync(default))
        {
            await lease.Connection.ExecuteAsync(
                "update member set node = @Id where id = @Member",
                new { node.Id, who.Member }
            );
        }

        return await ActorAsync(who.Member);
    }

    private static string NewId() => "q-" + Guid.NewGuid().ToString("N")[..22];

    private IConsultationGrain Grain(string id) => hub.Grains.GetGrain<IConsultationGrain>(id);

    private static OpenConsultation Question(Actor actor) =>
        new(actor, ConsultationTopic.Dues, "党费怎么交", "c-0", "想问一下", null, null);

    private async Task<(string Id, IConsultationGrain Grain)> OpenAsync(Actor? actor = null)
    {
        var id = NewId();
        Assert.Null((await Grain(id).Open(Question(actor ?? _asker))).Refusal);
        return (id, Grain(id));
    }

    private static async Task<ConsultationAnswer> Done(IConsultationGrain grain, ConsultationCommand command)
    {
        var answer = await grain.Submit(command);
        Assert.Null(answer.Refusal);
        return answer;
    }

    private async Task<Consultation> ItAsync(string id) => (await Consultations.Find(id))!;

    private Task<ConsultationEntry[]> LogAsync(string id) => Consultations.Entries(id, 0, 1_000);

    private Task<Node> ListenAsync(Actor actor) => Node.UpAsync(hub.Grains, actor.Member);
}
