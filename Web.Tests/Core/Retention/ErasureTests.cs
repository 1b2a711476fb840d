using System.Diagnostics;
using System.Net;
using System.Text;
using Dapper;
using Grains.Gatherings;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Each test writes a marker, erases it as a user would, and searches every file of the data folder.</summary>
public sealed class ErasureTests(HubServer hub) : IClassFixture<HubServer>
{
    private readonly string _marker = $"marker{Guid.NewGuid():N}";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_withdrawn_self_review_goes_with_its_earlier_version_and_its_file()
    {
        var (member, year) = (await hub.AddMemberAsync(), ClosingYear.On(HubCalendar.Usual.DateOf(hub.Clock.Now())));
        // The long one fills pages of its own.
        foreach (var text in new[] { string.Concat(Enumerable.Repeat(_marker, 100)), _marker })
        {
            await hub.DoAsync(
                member,
                "/api/me/self-review",
                new
                {
                    requestId = Moves.Request(),
                    year,
                    text,
                }
            );
        }

        using var caller = await hub.CallAsync(member);
        var upload = new HttpRequestMessage(
            HttpMethod.Post,
            $"/api/me/self-review/file?requestId={Moves.Request()}&year={year}&name=a.pdf"
        )
        {
            Content = new ByteArrayContent(Encoding.ASCII.GetBytes($"%PDF-1.4\n%{_marker}\n%%EOF\n")),
        };
        (await caller.SendAsync(upload)).Expect(HttpStatusCode.NoContent);
        Assert.Contains(FilesWith(_marker), static it => !it.StartsWith("hub.db", StringComparison.Ordinal));

        await ErasesAsync(() =>
            hub.DoAsync(member, "/api/me/self-review/withdraw", new { requestId = Moves.Request(), year })
        );
    }

    [Fact]
    public async Task A_recalled_message_goes_with_its_edit_and_its_picture()
    {
        var chat = await BranchChat.AddAsync(hub);
        var author = chat.Branch.First;
        var picture = await hub
            .Services.GetRequiredService<MediaStore>()
            .SaveAsync(
                new NewMedia(author.Id, chat.Id, MediaPurpose.Original, null, "image/png", 8, 8),
                new MemoryStream(Encoding.ASCII.GetBytes(_marker))
            );
        var seq = await chat.SayAsync(author, _marker, picture: new PictureRef(picture.Id, 8, 8));
        await chat.DoAsync(author, actor => new Edit(actor, seq, Moves.Request(), $"{_marker} 改过"));

        await ErasesAsync(() => chat.DoAsync(author, actor => new TakeBack(actor, seq)));
    }

    [Fact]
    public async Task Messages_that_are_recalled_among_many_others_leave_no_copy_where_their_pages_were_split()
    {
        var (chats, said, random) = (new List<BranchChat>(), new List<(BranchChat Chat, long Seq)>(), new Random(89));
        for (var i = 0; i < 6; i++)
        {
            chats.Add(await BranchChat.AddAsync(hub));
        }

        for (var i = 0; i < 400; i++)
        {
            var (chat, isMarked) = (chats[random.Next(chats.Count)], random.Next(2) == 0);
            var seq = await chat.SayAsync(
                chat.Branch.First,
                $"{(isMarked ? _marker : "")}{i}{new string('x', random.Next(400))}"
            );
            said.AddRange(isMarked ? [(chat, seq)] : []);
        }

        await ErasesAsync(async () =>
        {
            foreach (var (chat, seq) in said.OrderBy(_ => random.Next()))
            {
                await chat.DoAsync(chat.Branch.First, actor => new TakeBack(actor, seq));
            }
        });
    }

    [Fact]
    public async Task The_search_keys_of_a_recalled_message_go_too()
    {
        var (chat, index) = (await BranchChat.AddAsync(hub), hub.Services.GetRequiredService<SearchIndex>());
        await index.Follow();
        Sql pages = $"select block from search_keys_data where id > 10";
        var before = await Database.Query<byte[]>(pages);
        var seq = await chat.SayAsync(chat.Branch.First, "魑魅魍魉饕餮貔貅");
        await index.Follow();
        var keys = (await Database.Query<byte[]>(pages)).Single(it => !before.Any(it.SequenceEqual))[6..30];
        Assert.NotEmpty(FilesWith(keys));

        await chat.DoAsync(chat.Branch.First, actor => new TakeBack(actor, seq));
        await PurgeAsync();

        Assert.Empty(FilesWith(keys));
    }

    [Fact]
    public async Task A_busy_log_is_emptied_at_every_twelfth_turn_and_a_quiet_one_at_each()
    {
        using var folder = new TemporaryFolder();
        await using var database = await HubDatabase.OpenAsync(new StorageOptions { Data = folder.Path });
        var erased = new ErasedData(database);
        await erased.Purge(default);
        await database.Execute($"create table filler as select zeroblob(3000000) as bytes");

        for (var turn = 1; turn <= 12; turn++)
        {
            Assert.NotEqual(0, database.LogBytes);
            await erased.PurgeUnlessBusy(default);
        }

        Assert.Equal(0, database.LogBytes);
        await database.Execute($"create table small as select 1 as one");
        await erased.PurgeUnlessBusy(default);
        Assert.Equal(0, database.LogBytes);
    }

    [Fact]
    public async Task A_cleared_draft_goes()
    {
        var (member, place) = (await hub.AddMemberAsync(), TestGatherings.NewId());
        await hub.DoAsync(member, "/api/me/own/drafts", new { place, text = _marker });

        await ErasesAsync(() => hub.DoAsync(member, "/api/me/own/drafts", new { place, text = "" }));
    }

    [Fact]
    public async Task A_reason_for_leave_goes_with_the_consent()
    {
        var member = await hub.AddMemberAsync();
        await hub.SubmitAsync(
            await hub.PlanAsync(),
            new ExcuseMember(await hub.ActorAsync(member), member.Id, _marker)
        );

        await ErasesAsync(() =>
            hub.DoAsync(member, "/api/me/consents/withdraw", new { requestId = Moves.Request(), field = "absence" })
        );
    }

    [Fact]
    public async Task What_was_said_in_a_trial_goes_at_its_end()
    {
        var (id, chair) = await SayInMeetingAsync("flash", isTrial: true);

        await ErasesAsync(async () => await hub.SubmitAsync(id, new Close(await hub.ActorAsync(chair))));
    }

    [Fact]
    public async Task What_was_said_in_a_life_meeting_goes_30_days_after_its_record_was_signed()
    {
        var (id, chair) = await SayInMeetingAsync("organisationalLife", isTrial: false);
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(chair)));
        await hub.SignAsync(chair, id);

        await ErasesAsync(() =>
            hub.Services.GetRequiredService<MeetingLogs>().Run(hub.GrainFactory, hub.Clock.Now().AddDays(31), default)
        );
    }

    [Fact]
    public async Task What_an_earlier_release_deleted_goes_with_the_upgrade()
    {
        using var folder = new TemporaryFolder();
        await Migrated.SqliteAsync(folder.Path);
        await using (
            var earlier = new SqliteConnection($"Data Source={Path.Combine(folder.Path, "hub.db")};Pooling=False")
        )
        {
            await earlier.ExecuteAsync(
                """
                pragma application_id = 0; pragma secure_delete = off;
                create table note (text); insert into note values (@text); drop table note
                """,
                new { text = _marker }
            );
        }

        Assert.NotEmpty(FilesWith(Encoding.UTF8.GetBytes(_marker), folder.Path));

        await using (var upgraded = await HubDatabase.OpenAsync(new StorageOptions { Data = folder.Path }))
        {
            await new ErasedData(upgraded).Purge(default);
        }

        Assert.Empty(FilesWith(Encoding.UTF8.GetBytes(_marker), folder.Path));
    }

    private async Task<(string Id, Person Chair)> SayInMeetingAsync(string type, bool isTrial)
    {
        var (id, chair) = (TestGatherings.NewId(), await hub.AddSecretaryAsync());
        await hub.DoAsync(
            chair,
            "/api/gatherings",
            new
            {
                id,
                node = chair.Node,
                type,
                topic = "谈心",
                trial = isTrial,
            }
        );
        var actor = await hub.ActorAsync(chair);
        await hub.SubmitAsync(id, new Enter(actor, "d-1"), new Post(actor, Moves.Request(), _marker, null, null));
        return (id, chair);
    }

    private async Task ErasesAsync(Func<Task> erase)
    {
        await PurgeAsync();
        Assert.NotEmpty(FilesWith(_marker));

        await erase();
        await PurgeAsync();

        Assert.Empty(FilesWith(_marker));
    }

    // A reader can keep the log from being emptied. The job then tries again, as this does.
    private async Task PurgeAsync()
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        do
        {
            await hub.Services.GetRequiredService<ErasedData>().Purge(patience.Token);
        } while (new FileInfo(Path.Combine(hub.Storage.Data, "hub.db-wal")).Length > 0);
    }

    private string[] FilesWith(string text) => FilesWith(Encoding.UTF8.GetBytes(text));

    // Another process reads them: closing a file here would drop this process's locks on the database.
    private string[] FilesWith(byte[] bytes, string? folder = null)
    {
        using var copy = new TemporaryFolder();
        using (var copying = Process.Start("cp", ["-R", $"{folder ?? hub.Storage.Data}/.", copy.Path]))
        {
            copying.WaitForExit();
        }

        return
        [
            .. from file in Directory.EnumerateFiles(copy.Path, "*", SearchOption.AllDirectories)
            where File.ReadAllBytes(file).AsSpan().IndexOf(bytes) >= 0
            select Path.GetRelativePath(copy.Path, file),
        ];
    }
}
