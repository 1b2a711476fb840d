using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Security.Cryptography;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Modules.Registry;
using Modules.Study;
using Platform.Core;
using Platform.Http;
using Platform.Storage;
using Web.Tests.Cases;
using Web.Tests.Elections;
using Web.Tests.Gatherings;
using Web.Tests.Organisation;
using Web.Tests.Services;
using Web.Tests.Study;
using Web.Tests.Supervision;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// A gathering of the branch, with a message, a hidden one with an appeal, a picture, two questions, two polls, a
/// speaker and a raised hand in it, a consultation that the member opened, a transfer to the other branch and a request
/// for a card there that the member opened, a census of the branch, and where asked for a virtual branch.
/// </summary>
public sealed record Scene(
    string Gathering,
    long Message,
    long Hidden,
    long Question,
    string Picture,
    string Consultation,
    string Virtual
)
{
    /// <summary>One that is not there, unless the scene is set.</summary>
    public string Census { get; init; } = CensusScenes.NewId();
    public string Transfer { get; init; } = "t-none";
    public CaseFixture Cases { get; init; } = new();
    public LessonFixture Lessons { get; init; } = new();
    public TalkFixture Talk { get; init; } = new([]);
    public TrainingFixture Training { get; init; } = TrainingFixture.None;

    public ActivityFixture Activities { get; init; } = ActivityFixture.None;
    public BookingFixture Bookings { get; init; } = new();
    public ServiceFixture Requests { get; init; } = new();
    public RecordsFixture Records { get; init; } = new();

    public VoteFixture Votes { get; init; } = new();
    public StageFixture Stage { get; init; } = new();
    public ShowFixture Show { get; init; } = new();
    public string Paper { get; init; } = "p-none";
    public string Scan { get; init; } = "p-none";

    public string Card { get; init; } = "c-none";
    public string Declaration { get; init; } = "d-none";
    public string Correction { get; init; } = "k-none";
    public string Study { get; init; } = "s-none";

    /// <summary>What the branch's secretary said in its chat and a member flagged.</summary>
    public long Flagged { get; init; }

    /// <summary>In whose name every study item of the scene is.</summary>
    public const string Studio = "s-0000000000000000000001";

    public const string VerificationFile = "WW_verify_matrix.txt";

    public const string OpenedPoll = "p-opened";
    public const string PreparedPoll = "p-prepared";

    /// <summary>A receipt as a device makes one.</summary>
    public static string NewReceipt() => RandomNumberGenerator.GetString("0123456789ABCDEFGHJKMNPQRSTVWXYZ", 20);

    private static async Task<string> DeclareAsync(HubServer hub)
    {
        var id = Receipt.IdOf(NewReceipt());
        var person = new Declare(null, null, "赵新", Category.Applicant, null, null, "东湖街道", null, null, null);
        Assert.Null(
            await hub.Services.GetRequiredService<DeclarationService>().Declare(id, null, person, "initial$none")
        );
        return id;
    }

    private static readonly ConcurrentDictionary<HubServer, string> Published = new();

    private static async Task<string> PublishAsync(HubServer hub)
    {
        var (study, id) = (hub.Services.GetRequiredService<StudyService>(), $"s-{Guid.NewGuid().ToString("N")[..22]}");
        var (writer, editor) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.OfficerAbove));
        await study.Found(writer, Tenant.Branch, new FoundStudio("r-studio", Studio, "矩阵工作室", ""));
        // So that the column is never full.
        await study.Withdraw(editor, Published.GetValueOrDefault(hub, ""), new StepWhy($"{id}-0", 0, "换一篇"));
        Published[hub] = id;
        var text = new SaveItem(
            0,
            Tenant.Branch,
            StudyColumn.Basics,
            "预备期",
            "从支部大会通过之日算起。",
            null,
            null,
            null,
            false,
            false,
            null,
            Studio,
            null,
            null
        );
        Assert.Null((await study.Save(writer, id, text)).Refusal);
        Assert.Null(await study.Submit(writer, id, new StepItem($"{id}-1", 1)));
        Assert.Null(await study.Release(editor, id, new StepItem($"{id}-2", 1)));
        return id;
    }

    // One open correction of the member's name at a time: what an earlier row left is decided first.
    private static async Task<string> FileAsync(HubServer hub, bool isFigure, bool isHours)
    {
        var corrections = hub.Services.GetRequiredService<CorrectionService>();
        foreach (var person in Tenant.People)
        {
            foreach (var left in await corrections.OfMember(person.Id))
            {
                if (left.State == CorrectionState.Open)
                {
                    Assert.Null(
                        (
                            await corrections.Withdraw(
                                person.Id,
                                left.Id,
                                new WithdrawCorrection($"r-{Guid.NewGuid():N}")
                            )
                        ).Refusal
                    );
                }
            }
        }

        var today = hub.Services.GetRequiredService<HubCalendar>().DateOf(hub.Clock.GetUtcNow());
        var filed = await corrections.File(
            Tenant.Member.Id,
            isFigure
                    ? new FileCorrection(
                        $"r-{Guid.NewGuid():N}",
                        CorrectionField.Figure,
                        null,
                        null,
                        $"{today:yyyy-MM}/days"
                    )
                : isHours
                    ? new FileCorrection(
                        $"r-{Guid.NewGuid():N}",
                        CorrectionField.Hours,
                        null,
                        null,
                        $"{today.Year}/lesson"
                    )
                : new FileCorrection($"r-{Guid.NewGuid():N}", CorrectionField.Name, "王更正", "写错了")
        );
        Assert.Null(filed.Refusal);
        return filed.Result;
    }

    private static PollForm Poll(string id) =>
        new(id, "表决", ["同意", "不同意"], 1, Anonymous: false, Electorate.Members);

    /// <param name="row">
    /// The row of the matrix that it is set for, so that what the row does not speak of is left out; null sets all.
    /// </param>
    public static async Task<Scene> SetAsync(
        HubServer hub,
        bool closed = false,
        bool settled = false,
        bool founded = false,
        string? row = null
    )
    {
        await OrganisationFixture.SetAsync(hub);
        if (Speaks("elections") || Speaks("/evaluations"))
        {
            await ElectionFixture.SetAsync(hub);
        }

        if (Speaks("_verify_"))
        {
            var folder = Directory.CreateDirectory(Path.Combine(hub.Storage.Data, "verification"));
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, VerificationFile), "matrix");
        }

        await (Speaks("/api/roster/") ? RosterFixture.SetAsync(hub) : Task.CompletedTask);
        await AssessmentFixture.SetAsync(hub, Speaks);
        if (row is null || ContactFixture.IsOf(row))
        {
            await ContactFixture.SetAsync(hub);
        }

        // A room takes a dozen commands, so it is there only where the row asks for one.
        var room =
            Speaks("/gatherings")
            || Speaks("/media")
            || Speaks("/papers")
            || row?.Contains(' ', StringComparison.Ordinal) == false
                ? await RoomAsync(hub, closed)
                : new Scene(TestGatherings.NewId(), 1, 1, 1, "p-none", "q-none", "v-none");
        return room with
        {
            Consultation = Speaks("/consultations") ? await hub.AskAsync(settled) : "q-none",
            Virtual = founded ? await hub.FoundAsync() : "v-none",
            Census = Speaks("/censuses") ? await hub.CensusAsync() : CensusScenes.NewId(),
            Transfer = Speaks("/transfers") ? await hub.MoveAsync() : "t-none",
            Cases = Speaks("/cases/") || Speaks("/appeals/") ? await CaseFixture.SetAsync(hub) : new CaseFixture(),
            Lessons = await LessonFixture.SetAsync(hub, Speaks),
            Talk = await TalkFixture.SetAsync(hub, Speaks),
            Records = await RecordsFixture.SetAsync(hub, Speaks),
            Votes = await VoteFixture.SetAsync(hub, Speaks),
            Show = await ShowFixture.SetAsync(hub, Speaks, async () => (await RoomAsync(hub, closed: false)).Gathering),
            Stage = await StageFixture.SetAsync(hub, Speaks, async () =>
                (await RoomAsync(hub, closed: false)).Gathering
            ),
            Training = Speaks("/training") ? await TrainingFixture.SetAsync(hub) : TrainingFixture.None,
            Activities = await ActivityFixture.SetAsync(hub, Speaks),
            Bookings = await BookingFixture.SetAsync(hub, Speaks),
            Requests =
                Speaks("/agencies/") || Speaks("/service-requests/")
                    ? await ServiceFixture.SetAsync(hub)
                    : new ServiceFixture(),
            Paper = Speaks("/papers/{file}") ? await AddPaperAsync(hub, room.Gathering) : "p-none",
            Scan = Speaks("/record/photos/{file}") ? await AddScanAsync(hub, room.Gathering) : "p-none",
            Card = Speaks("/cards") ? await hub.AskCardAsync() : "c-none",
            Declaration = Speaks("/declarations") ? await DeclareAsync(hub) : "d-none",
            Correction = Speaks("/corrections")
                ? await FileAsync(hub, Speaks("/corrections/{id}/line"), Speaks("/corrections/{id}/hours"))
                : "k-none",
            Flagged = Speaks("/chats") ? await FlagAsync(hub) : 0,
            Study = Speaks("/study") || row is "TakeBack" or "WatchItem" ? await PublishAsync(hub) : "s-none",
        };

        bool Speaks(string of) => row?.Contains(of, StringComparison.Ordinal) ?? true;
    }

    private static readonly ConditionalWeakTable<HubServer, Task<Scene>> Untouched = [];

    /// <summary>
    /// For requests that will be refused. They change nothing, so all rows share one scene, except those that need a
    /// variant of it.
    /// </summary>
    public static Task<Scene> ForRefusalsAsync(HubServer hub, string row) =>
        Rehearsals.NeedsClosed(row) || row.Contains("/corrections/", StringComparison.Ordinal)
            ? SetAsync(hub, Rehearsals.NeedsClosed(row), row: row)
            : Untouched.GetValue(hub, static hub => SetAsync(hub));

    private static async Task<string> AddPaperAsync(HubServer hub, string gathering)
    {
        var papers = hub.Services.GetRequiredService<MeetingPapers>();
        Assert.Null(
            await papers.Add(
                await hub.ActorAsync(Tenant.Officer),
                gathering,
                Moves.Request(),
                null,
                "议程.png",
                new MemoryStream(Pictures.Png(4, 4))
            )
        );
        return (await papers.GetAll(gathering))[0].Media;
    }

    private static async Task<string> AddScanAsync(HubServer hub, string gathering)
    {
        Assert.Null(
            await hub
                .Services.GetRequiredService<RecordPhotos>()
                .Add(
                    await hub.ActorAsync(Tenant.Officer),
                    gathering,
                    Moves.Request(),
                    "签到表.png",
                    new NewMedia(Tenant.Officer.Id, null, MediaPurpose.Record, null, "image/png", 4, 4),
                    new MemoryStream(Pictures.Png(4, 4))
                )
        );
        return (
            await hub
                .Services.GetRequiredService<HubDatabase>()
                .Query<string>($"select media from minutes_photo where gathering = {gathering}")
        ).Single();
    }

    private static async Task<long> FlagAsync(HubServer hub)
    {
        // Scenes follow each other faster than anybody may speak.
        hub.Services.GetRequiredService<IOptions<RoomOptions>>().Value.MemberRate = 0;
        var (officer, spare) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.Spare));
        var chat = hub.GrainFactory.GetGrain<IChatGrain>(RoomId.OfChat(Tenant.Branch));
        var said = (
            await chat.Submit(
                "test",
                [
                    new Enter(officer, "d-1"),
                    new Enter(spare, "d-2"),
                    new Post(officer, $"c-{Guid.NewGuid():N}", "不交就别来了", null, null),
                ]
            )
        )[2];
        Assert.Null(said.Refusal);
        await chat.Submit("test", [new Flag(spare, said.Seq, "威胁人")]);
        return said.Seq;
    }

    private static async Task<Scene> RoomAsync(HubServer hub, bool closed)
    {
        var officer = await hub.ActorAsync(Tenant.Officer);
        var spare = await hub.ActorAsync(Tenant.Spare);
        var id = TestGatherings.NewId();
        var now = hub.Clock.GetUtcNow();
        var info = new GatheringInfo(
            id,
            Tenant.Branch,
            "/b-root/b-one/",
            Tenant.BranchName,
            Subtree: false,
            GatheringType.Flash,
            "矩阵",
            Activists: true,
            officer.Member,
            officer.Name,
            now,
            now
        );
        Assert.Null(
            (
                await hub.GrainFactory.GetGrain<IGatheringGrain>(id).Summon(officer, info, TimeSpan.FromMinutes(30))
            ).Refusal
        );
        var above = await hub.ActorAsync(Tenant.OfficerAbove);
        await hub.SubmitAsync(id, new Enter(spare, "d-spare"), new Enter(above, "d-above"));
        // Rules that somebody published before hold here too.
        if (
            (
                await hub.Services.GetRequiredService<IGatheringStore>().PostingRules(info, CancellationToken.None)
            ).Current is
            { } rules
        )
        {
            await hub.SubmitAsync(id, new AcceptRules(spare, rules.Version), new AcceptRules(above, rules.Version));
        }

        var answers = await hub.SubmitAsync(
            id,
            new Post(spare, "c-1", "在", null, null),
            new Post(spare, "c-2", "离题", null, null)
        );
        await hub.SubmitAsync(
            id,
            new Hide(officer, answers[1].Seq, "离题"),
            new Appeal(spare, answers[1].Seq, "请再看看")
        );
        var requested = await hub.SubmitAsync(
            id,
            new AskQuestion(spare, "q-1", "第一问"),
            new AskQuestion(above, "q-2", "第二问")
        );
        await hub.SubmitAsync(
            id,
            new RaiseHand(spare, Order: false),
            new GiveFloor(officer, ""),
            new RaiseHand(above, Order: false),
            new Exit(spare, "d-spare", Lost: false)
        );
        var fresh = await hub.ActorAsync(Tenant.MustChange);
        await hub.SubmitAsync(
            id,
            new Enter(officer, "d-1"),
            new Enter(fresh, "d-2"),
            new PreparePoll(officer, Poll(OpenedPoll)),
            new OpenPoll(officer, OpenedPoll),
            new PreparePoll(officer, Poll(PreparedPoll))
        );
        var media = (MediaStore)hub.Services.GetService(typeof(MediaStore))!;
        var upload = new NewMedia(spare.Member, id, MediaPurpose.Original, null, "image/png", 4, 4);
        var picture = await media.SaveAsync(upload, new MemoryStream(Pictures.Png(4, 4)));
        if (closed)
        {
            await hub.SubmitAsync(id, new Close(officer));
        }

        return new Scene(id, answers[0].Seq, answers[1].Seq, requested[0].Seq, picture.Id, "q-none", "v-none");
    }
}
