using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Modules.Cases;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Cases;

public sealed class SqliteConsultationTests(SqliteFixture fixture)
    : ConsultationSuite(fixture),
        IClassFixture<SqliteFixture>;

public sealed class PostgresConsultationTests(PostgresFixture fixture)
    : ConsultationSuite(fixture),
        IClassFixture<PostgresFixture>;

public abstract class ConsultationSuite(DatabaseFixture fixture) : IAsyncLifetime
{
    private readonly Scene _scene = new(fixture.Database);
    private readonly ConsultationQueries _consultations = new(
        fixture.Database,
        Options.Create(new ConsultationOptions())
    );
    private readonly JournalWriter _journal = new(fixture.Database, NullLogger<JournalWriter>.Instance);

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await _journal.DisposeAsync();

    [Fact]
    public async Task What_is_committed_reads_back_as_it_was_written()
    {
        var row = await FoundAsync();
        ConsultationEntry[] entries =
        [
            new(1, ConsultationEntryKind.Opened, Scene.Noon, "m-1", "王芳"),
            new(
                2,
                ConsultationEntryKind.Message,
                Scene.Noon,
                "m-1",
                "王芳",
                "c-1",
                Text: "“引号” ' <b>",
                Picture: new PictureRef("p-1", 640, 480)
            ),
            new(3, ConsultationEntryKind.HandedOver, Scene.Noon, "m-9", "李雷", Subject: "m-8", SubjectName: "韩梅"),
            new(4, ConsultationEntryKind.Rated, Scene.Noon, "m-1", "王芳", Value: 1),
        ];
        var closed = row with
        {
            State = ConsultationState.Closed,
            Officer = "m-8",
            OfficerName = "韩梅",
            FirstReplyAt = Scene.Noon.AddMinutes(3),
            ClosedAt = Scene.Noon.AddMinutes(9),
            Helped = true,
        };
        var writes = new ConsultationWrites(closed, 0)
        {
            Entries = entries,
            Marks = [new("m-1", 2, Scene.Noon), new("m-8", 4, Scene.Noon)],
            Audit = [new AuditWrite(Scene.Noon, "m-9", "consultation.take", row.Id, "")],
        };

        Assert.Equal(Commit.Done, await _journal.AppendAsync(writes));
        Assert.Equal(
            Commit.Done,
            await _journal.AppendAsync(
                writes with
                {
                    Head = 4,
                    Entries = [],
                    Marks = [new("m-1", 4, Scene.Noon)],
                    Audit = [],
                }
            )
        );

        Assert.Equivalent(entries, await _consultations.Entries(row.Id, 0, 10, Scene.None), strict: true);
        Assert.Equal(
            [("m-1", 4L), ("m-8", 4L)],
            (await _consultations.Marks(row.Id, Scene.None)).Select(m => (m.Member, m.Seq))
        );
        var again = (await _consultations.Take(row.Id, Scene.None))!;
        Assert.Equivalent(closed with { Head = 4, Fence = row.Fence + 1 }, again, strict: true);
        Assert.Equal(
            1,
            await _scene.ScalarAsync<long>("select count(*) from audit where subject = @Id", new { row.Id })
        );
    }

    [Theory]
    [InlineData(-1, 0)]
    [InlineData(0, 1)]
    public async Task A_batch_of_another_fence_or_head_writes_nothing(long fence, long head)
    {
        var row = await FoundAsync();
        var entry = new ConsultationEntry(
            head + 1,
            ConsultationEntryKind.Message,
            Scene.Noon,
            "m-1",
            "王芳",
            "c-1",
            Text: "你好"
        );
        var writes = new ConsultationWrites(
            row with
            {
                Fence = row.Fence + fence,
                State = ConsultationState.Closed,
            },
            head
        )
        {
            Entries = [entry],
            Marks = [new("m-1", 1, Scene.Noon)],
        };

        Assert.Equal(Commit.Fenced, await _journal.AppendAsync(writes));

        Assert.Empty(await _consultations.Entries(row.Id, 0, 10, Scene.None));
        Assert.Empty(await _consultations.Marks(row.Id, Scene.None));
        Assert.Equal(ConsultationState.Waiting, (await _consultations.Take(row.Id, Scene.None))!.State);
    }

    [Fact]
    public async Task A_client_id_is_taken_once_and_spoils_no_other_batch()
    {
        var (one, two) = (await FoundAsync(), await FoundAsync());
        static ConsultationWrites Say(Consultation row, long head) =>
            new(row, head)
            {
                Entries =
                [
                    new(head + 1, ConsultationEntryKind.Message, Scene.Noon, "m-1", "王芳", "c-1", Text: "你好"),
                ],
            };
        Assert.Equal(Commit.Done, await _journal.AppendAsync(Say(one, 0)));

        var outcomes = await Task.WhenAll(_journal.AppendAsync(Say(one, 1)), _journal.AppendAsync(Say(two, 0)));

        Assert.Equal([Commit.Fenced, Commit.Done], outcomes);
    }

    [Fact]
    public async Task The_desk_is_the_nearest_committee_with_somebody_else()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee, name: "党委");
        var branch = await _scene.NodeAsync(root);
        var group = await _scene.NodeAsync(branch, "第一小组", NodeKind.Group);
        var (member, secretary, deputy, finance) = (
            await _scene.MemberAsync(group),
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(root),
            await _scene.MemberAsync(group)
        );
        Assert.Null(await _consultations.Desk(member.Id, Scene.Noon, Scene.None));
        await _scene.OfficeAsync(finance, group, Role.Finance);
        await _scene.OfficeAsync(deputy, root, Role.Deputy);
        Assert.Equal(root.Id, (await DeskOf(member.Id))?.Node);
        await _scene.OfficeAsync(secretary, branch, Role.Secretary);
        Assert.Equal(new Desk(branch.Id, branch.Name), await DeskOf(member.Id));
        Assert.Equal(root.Id, (await DeskOf(secretary.Id))?.Node);
        await _scene.OfficeAsync(secretary, branch, Role.Organisation);

        var officers = await _consultations.Officers(branch.Id, TestDate.Now, Scene.None);

        Assert.Equal([new DeskOfficer(secretary.Id, secretary.Name, Role.Secretary)], officers);

        Task<Desk?> DeskOf(string id) => _consultations.Desk(id, TestDate.Now, Scene.None);
    }

    [Fact]
    public async Task The_waiting_list_runs_from_the_longest_wait_and_leaves_out_what_is_closed_or_ones_own()
    {
        var branch = await _scene.NodeAsync();
        var (one, two, officer) = (
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch),
            await _scene.MemberAsync(branch)
        );
        await fixture.Database.Execute(
            $"insert into office (member, node, role, since) values ({officer.Id}, {branch.Id}, 'Secretary', 0)"
        );
        var answered = await PutAsync(
            branch,
            one,
            new()
            {
                State = ConsultationState.Taken,
                Officer = officer.Id,
                OfficerName = "书记",
                FirstReplyAt = Scene.Noon,
            }
        );
        var late = await PutAsync(
            branch,
            one,
            new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon.AddHours(2) }
        );
        var early = await PutAsync(
            branch,
            two,
            new()
            {
                State = ConsultationState.Taken,
                Officer = officer.Id,
                OfficerName = "书记",
                WaitingSince = Scene.Noon.AddHours(1),
            }
        );
        var closed = await PutAsync(branch, two, new() { State = ConsultationState.Closed, ClosedAt = Scene.Noon });
        await PutAsync(branch, officer, new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon });

        var open = await _consultations.OfDesk([branch.Id], officer.Id, closed: false);

        Assert.Equal([early, late, answered], open.Select(c => c.Id));
        Assert.Equal([closed], (await _consultations.OfDesk([branch.Id], officer.Id, closed: true)).Select(c => c.Id));
        Assert.Equal(
            new[] { answered, late }.Order(),
            (await _consultations.OfMember(one.Id)).Select(c => c.Id).Order()
        );
        Assert.Equal(1, await _consultations.OpenCount(two.Id));
        Assert.All(open, c => Assert.False(c.Moved));
    }

    [Fact]
    public async Task Who_belongs_elsewhere_has_moved()
    {
        var root = await _scene.NodeAsync(kind: NodeKind.Committee);
        var (branch, other) = (await _scene.NodeAsync(root), await _scene.NodeAsync(root, "第二支部"));
        var member = await _scene.MemberAsync(other);
        var atOld = await PutAsync(
            branch,
            member,
            new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon }
        );
        var atRoot = await PutAsync(
            root,
            member,
            new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon }
        );

        Assert.True((await _consultations.Find(atOld))!.Moved);
        Assert.False((await _consultations.Find(atRoot))!.Moved);
        Assert.Equal(0, (await Figures(branch)).Waiting);
        Assert.Equal(1, (await Figures(root)).Waiting);
    }

    [Fact]
    public async Task Figures_count_first_replies_by_nearest_rank()
    {
        var branch = await _scene.NodeAsync();
        var member = await _scene.MemberAsync(branch);
        foreach (var minutes in new[] { 10, 20, 30, 40, 50, 60, 70, 80, 90, 5_000 })
        {
            await PutAsync(
                branch,
                member,
                new()
                {
                    State = ConsultationState.Taken,
                    Officer = "m-9",
                    OfficerName = "书记",
                    FirstReplyAt = Scene.Noon.AddMinutes(minutes),
                }
            );
        }

        await PutAsync(branch, member, new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon });
        await PutAsync(
            branch,
            member,
            new() { State = ConsultationState.Waiting, WaitingSince = Scene.Noon.AddHours(47) }
        );

        var figures = await Figures(branch);

        Assert.Equal(new ConsultationFigures(3, 86_400, 12, 10, 9, 3_000, 5_400, 2, 1), figures);
        Assert.Equal(
            new ConsultationFigures(3, 86_400, 0, 0, 0, null, null, 0, 0),
            await Figures(await _scene.NodeAsync())
        );
    }

    [Fact]
    public async Task A_picture_that_a_consultation_shows_is_no_orphan()
    {
        var row = await FoundAsync();
        var media = new MediaStore(fixture.Database, TestDate.Clock);
        var (shown, left) = (await SaveAsync(), await SaveAsync());
        await _journal.AppendAsync(
            new ConsultationWrites(row, 0)
            {
                Entries =
                [
                    new(
                        1,
                        ConsultationEntryKind.Message,
                        Scene.Noon,
                        "m-1",
                        "王芳",
                        "c-1",
                        Picture: new PictureRef(shown.Id, 4, 4)
                    ),
                ],
            }
        );

        var orphans = await DeclaredUploads
            .CleanUp(fixture.Database, media)
            .OrphansAsync(DateTimeOffset.UnixEpoch, shown.CreatedAt.AddDays(1), 1_000);

        Assert.Equal(row.Id, (await media.FindAsync(shown.Id))!.Consultation);
        Assert.DoesNotContain(shown.Id, orphans);
        Assert.Contains(left.Id, orphans);

        Task<MediaRow> SaveAsync() =>
            media.SaveAsync(
                new NewMedia("m-1", null, MediaPurpose.Original, null, "image/png", 4, 4) { Consultation = row.Id },
                new MemoryStream([1, 2, 3])
            );
    }

    private Task<ConsultationFigures> Figures(RosterNode node) =>
        _consultations.Figures(node.Id, 3, Scene.Noon.AddHours(48), TimeSpan.FromHours(24));

    private Task<Consultation> FoundAsync(RosterNode? node = null, string member = "m-1") =>
        _consultations.Found(
            new Consultation
            {
                Id = Scene.Id("q-"),
                Member = member,
                MemberName = "王芳",
                Node = node?.Id ?? "b-1",
                NodeName = node?.Name ?? "第一支部",
                Topic = ConsultationTopic.Dues,
                Subject = "党费",
                OpenedAt = Scene.Noon,
            }
        );

    private async Task<string> PutAsync(RosterNode node, RosterMember member, Consultation terms)
    {
        var row = await FoundAsync(node, member.Id);
        var next = row with
        {
            State = terms.State,
            Officer = terms.Officer,
            OfficerName = terms.OfficerName,
            WaitingSince = terms.WaitingSince,
            FirstReplyAt = terms.FirstReplyAt,
            ClosedAt = terms.ClosedAt,
        };
        Assert.Equal(
            Commit.Done,
            await _journal.AppendAsync(
                new ConsultationWrites(next, 0)
                {
                    Entries = [new(1, ConsultationEntryKind.Opened, Scene.Noon, member.Id, member.Name)],
                }
            )
        );
        return row.Id;
    }
}
