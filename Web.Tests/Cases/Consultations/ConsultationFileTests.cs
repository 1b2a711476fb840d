using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Cases;

/// <summary>Files that the two sides of a consultation send each other.</summary>
[Trait("Database", "Both")]
public sealed class ConsultationFileTests(TalkativeHub hub) : IClassFixture<TalkativeHub>
{
    private static readonly byte[] Paper = "在职证明"u8.ToArray();

    [Fact]
    public async Task Both_sides_send_files_that_only_the_parties_can_download()
    {
        var asker = await hub.AddMemberAsync();
        using var member = await hub.SignInAsync(asker);
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = Questions.NewId();
        var requested = await UploadAsync(member, id, Paper);
        (await member.PostAsync("/api/consultations", Questions.Body(id, extra: $",\"file\":{requested}"))).Expect(
            HttpStatusCode.Created
        );
        var answered = await UploadAsync(officer, id, Paper);
        (await SayAsync(officer, id, answered)).Expect(HttpStatusCode.OK);

        var entries = (await member.GetAsync($"/api/consultations/{id}")).Json.GetProperty("entries");
        Assert.Equal(
            [requested.GetRawText(), answered.GetRawText()],
            entries
                .EnumerateArray()
                .Where(static it => it.GetProperty("k").GetString() == "message")
                .Select(static it => it.GetProperty("file").GetRawText())
        );
        using var above = await hub.CallAsync(Tenant.OfficerAbove);
        using var neighbour = await hub.CallAsync(Tenant.Member);
        foreach (var path in new[] { PathOf(requested), PathOf(answered) })
        {
            Assert.Equal(Paper, (await member.GetAsync(path)).Expect(HttpStatusCode.OK).Bytes);
            Assert.Equal(Paper, (await officer.GetAsync(path)).Expect(HttpStatusCode.OK).Bytes);
            (await above.GetAsync(path)).Expect(HttpStatusCode.NotFound);
            (await neighbour.GetAsync(path)).Expect(HttpStatusCode.NotFound);
        }
    }

    [Fact]
    public async Task A_file_is_sent_only_by_its_owner_where_it_was_uploaded_and_as_it_was()
    {
        var asker = await hub.AddMemberAsync();
        var id = await hub.AskAsync(by: asker);
        using var member = await hub.SignInAsync(asker);
        using var officer = await hub.CallAsync(Tenant.Officer);
        var file = await UploadAsync(member, id, Paper);
        var elsewhere = await UploadAsync(member, Questions.NewId(), Paper);
        var renamed = file.GetRawText().Replace("paper.pdf", "other.exe", StringComparison.Ordinal);

        (await SayAsync(officer, id, file)).Expect(HttpStatusCode.BadRequest, "post.file");
        (await SayAsync(member, id, elsewhere)).Expect(HttpStatusCode.BadRequest, "post.file");
        (await SayAsync(member, id, renamed)).Expect(HttpStatusCode.BadRequest, "post.file");
        (await SayAsync(member, id, "{}")).Expect(HttpStatusCode.BadRequest, "request.invalid");
    }

    [Fact]
    public async Task A_video_larger_than_any_picture_goes_as_a_file_and_loses_its_position()
    {
        var asker = await hub.AddMemberAsync();
        var id = await hub.AskAsync(by: asker);
        using var member = await hub.SignInAsync(asker);
        byte[] video = [.. SampleRecordings.Geotagged("clip.webm"), .. new byte[11 * 1024 * 1024]];

        var stored = await member.GetAsync(PathOf(await UploadAsync(member, id, video)));

        Assert.Equal(video.Length, stored.Bytes.Length);
        Assert.Equal(-1, stored.Bytes.AsSpan().IndexOf("+116.3"u8));
    }

    [Fact]
    public async Task A_file_that_was_sent_is_kept_and_named_in_the_members_data_and_an_unsent_one_is_cleaned_up()
    {
        var asker = await hub.AddMemberAsync();
        var id = await hub.AskAsync(by: asker);
        using var member = await hub.SignInAsync(asker);
        var (sent, unsent) = (await UploadAsync(member, id, Paper), await UploadAsync(member, id, Paper));
        (await SayAsync(member, id, sent)).Expect(HttpStatusCode.OK);

        var orphans = await hub
            .Services.GetRequiredService<CleanUp>()
            .OrphansAsync(DateTimeOffset.UnixEpoch, hub.Clock.GetUtcNow() + CleanUp.Age, 1_000);
        Assert.DoesNotContain(IdOf(sent), orphans);
        Assert.Contains(IdOf(unsent), orphans);

        using var zip = new ZipArchive(new MemoryStream((await member.GetAsync("/api/me/data.zip")).Bytes));
        using var data = await JsonDocument.ParseAsync(zip.GetEntry("my-data.json")!.Open());
        Assert.Contains(
            "paper.pdf",
            data.RootElement.GetProperty("consultationEntries").GetRawText(),
            StringComparison.Ordinal
        );
        Assert.Equal(2, data.RootElement.GetProperty("media").GetArrayLength());
    }

    [Fact]
    public async Task An_upload_before_its_consultation_is_taken_within_the_quota_and_expires_unused()
    {
        using var member = await hub.SignInAsync(await hub.AddMemberAsync());
        var id = Questions.NewId();
        var (sent, unsent) = (
            await UploadAsync(member, id, Paper),
            await UploadAsync(member, Questions.NewId(), Paper)
        );
        (await member.PostAsync("/api/consultations", Questions.Body(id, extra: $",\"file\":{sent}"))).Expect(
            HttpStatusCode.Created
        );

        var orphans = await hub
            .Services.GetRequiredService<CleanUp>()
            .OrphansAsync(DateTimeOffset.UnixEpoch, hub.Clock.GetUtcNow() + CleanUp.Age, 1_000);
        Assert.Equal([IdOf(unsent)], orphans.Intersect([IdOf(sent), IdOf(unsent)]));

        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update media set bytes = {500L << 20} where id = {IdOf(unsent)}");
        (await member.SendAsync(Upload(Questions.NewId(), Paper))).Expect(HttpStatusCode.TooManyRequests, "media.day");
    }

    private static string IdOf(JsonElement file) => file.GetProperty("media").GetString()!;

    private static string PathOf(JsonElement file) => $"/api/media/{IdOf(file)}";

    private static Task<Reply> SayAsync(HubCaller by, string id, object file) =>
        by.PostAsync($"/api/consultations/{id}/messages", $$"""{"clientId":"c-file","text":"","file":{{file}}}""");

    private static async Task<JsonElement> UploadAsync(HubCaller by, string place, byte[] bytes) =>
        (await by.SendAsync(Upload(place, bytes))).Expect(HttpStatusCode.Created).Json;

    private static HttpRequestMessage Upload(string place, byte[] bytes) =>
        new(HttpMethod.Post, $"/api/media?consultation={place}")
        {
            Content = new MultipartFormDataContent { { new ByteArrayContent(bytes), "file", "paper.pdf" } },
        };
}
