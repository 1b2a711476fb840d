using System.IO.Compression;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Modules.Supervision;
using Platform.Storage;
using SkiaSharp;
using Web.Tests.Gatherings;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>Photos and scans in Word files, and the zips that they fill.</summary>
public sealed partial class HandbookTests
{
    [Fact]
    public async Task Both_pages_of_a_scan_stand_in_the_record_in_an_offices_form_and_in_the_handbook()
    {
        var chair = await hub.AddSecretaryAsync();
        var id = await hub.HoldAsync(chair, "lesson", "党课", chair);
        var scan = await Attach(chair, id, "签到表", await File.ReadAllBytesAsync(OfficeFiles.PathOf("57")));
        await hub.SignAsync(chair, id);
        await PostFile(
            chair,
            $"/api/nodes/{chair.Node}/record-form",
            "本单位.docx",
            await File.ReadAllBytesAsync(OfficeFiles.PathOf("54"))
        );
        var record = $"/api/gatherings/{id}/minutes.docx";

        foreach (var path in new[] { $"{record}?plain=true", record, $"/api/nodes/{chair.Node}/handbook.docx" })
        {
            using var file = await WordFile.GetAsync(hub, chair, path);
            Assert.Contains("签到表（第1页，共2页）\n签到表（第2页，共2页）", file.Text, StringComparison.Ordinal);
            Assert.Equal(2, PicturesIn(file).Where(static it => it.Width == 1400 && it.Ink > 0).Distinct().Count());
        }

        MinutesPhoto[] photos = [new(scan, "甲", "", 0, 0), new(scan, "乙", "", 0, 0)];
        Assert.Equal(
            [
                "甲（第1页，共2页）",
                "甲共2页，第2页起未收入：一个文件最多收入1000张图片（请在系统中查看）",
                "乙未收入：一个文件最多收入1000张图片（请在系统中查看）",
            ],
            (await hub.Services.GetRequiredService<PrintedPhotos>().GetAll(photos, room: 1, default)).Select(
                static it => it.Text
            )
        );
    }

    [Fact]
    public async Task A_photo_is_drawn_once_by_the_job_again_if_its_print_is_lost_and_takes_the_print_along()
    {
        var chair = await hub.AddSecretaryAsync();
        var id = await hub.HoldAsync(chair, "lesson", "党课", chair);
        var (database, maker) = (
            hub.Services.GetRequiredService<HubDatabase>(),
            hub.Services.GetRequiredService<PrintMaker>()
        );
        using var bitmap = new SKBitmap(4000, 3000);
        bitmap.Erase(SKColors.Navy);
        using var jpeg = bitmap.Encode(SKEncodedImageFormat.Jpeg, 80);
        var photo = await Attach(chair, id, "合影", jpeg.ToArray());

        await hub.Services.RunJobsAsync(maker);
        // The hub's own clock may have taken the photo first, and still be at it.
        Assert.Equal(1, await database.First<int>($"select attempts from minutes_photo where media = {photo}"));
        var drawn = await PrintAfterDownload();
        Assert.Equal(drawn, await PrintAfterDownload());

        await database.Execute($"update media set sha256 = {new string('0', 64)} where id = {drawn}");
        var again = await PrintAfterDownload();
        Assert.NotEqual(drawn, again);

        await hub.DoAsync(
            chair,
            $"/api/gatherings/{id}/record",
            new
            {
                requestId = Moves.Request(),
                key = $"photo/{photo}",
                text = "",
                was = "合影",
            }
        );
        Assert.Empty(await database.Query<string>($"select id from media where id in ({photo}, {drawn}, {again})"));

        async Task<string> PrintAfterDownload()
        {
            using var file = await WordFile.GetAsync(hub, chair, $"/api/gatherings/{id}/minutes.docx");
            Assert.Equal([(1400, 1400 * 1050)], PicturesIn(file));
            return Assert.Single(await database.Query<string>($"select id from media where print_of = {photo}"));
        }
    }

    [Fact]
    public async Task A_record_says_which_pages_it_leaves_out_and_why()
    {
        var chair = await hub.AddSecretaryAsync();
        var id = await hub.HoldAsync(chair, "lesson", "党课", chair);
        await Attach(
            chair,
            id,
            "甲",
            await File.ReadAllBytesAsync(Path.Combine(Repository.Root(), "Bench/Fuzz/corpus/slides/locked.pdf"))
        );
        await Attach(chair, id, "乙", StageFixture.Pdf(pages: 1)[..100]);
        await Attach(chair, id, "丙", Pictures.Png(4, 4));
        await Attach(chair, id, "丁", StageFixture.Pdf(pages: 2_000));

        using var file = await WordFile.GetAsync(hub, chair, $"/api/gatherings/{id}/minutes.docx");

        Assert.Equal(50, file.Main.ImageParts.Count());
        Assert.Equal(
            [
                "甲未收入：文件已加密（请在系统中查看）",
                "乙未收入：文件已损坏或尺寸过大，无法读取（请在系统中查看）",
                "丙未收入：文件已损坏或尺寸过大，无法读取（请在系统中查看）",
                "丁共2000页，第51页起未收入：每份扫描件最多收入50页（请在系统中查看）",
            ],
            file.Lines.Where(static it => it.Contains("未收入", StringComparison.Ordinal))
        );
    }

    [Fact]
    public async Task Several_zips_are_served_one_by_one_and_without_a_part_as_one_that_holds_every_book()
    {
        var committee = await Found("generalBranch", Tenant.Root, "矿区党总支");
        await Found("branch", committee, "一矿党支部");
        await Found("branch", committee, "二矿党支部");
        var (path, packer) = ($"/api/nodes/{committee}/handbooks", hub.Services.GetRequiredService<HandbookPacker>());
        (var usual, packer.PartBytes) = (packer.PartBytes, 1);
        await hub.DoAsync(Above, path, new { requestId = Moves.Request() });
        await hub.Services.SettleAsync();
        packer.PartBytes = usual;

        Assert.Equal(["1", "1"], (await hub.ReadAsync(Above, path)).GetProperty("job").Each("parts", "books"));
        Assert.Equal([Assert.Single(await Books("?part=1")), Assert.Single(await Books("?part=2"))], await Books(""));
        (await hub.GetAsync(Above, $"{path}.zip?part=3")).Expect(HttpStatusCode.NotFound);
        Assert.Equal(2, await Stored());

        using var caller = await hub.CallAsync(Above);
        (await caller.SendAsync(new HttpRequestMessage(HttpMethod.Delete, path))).Expect(HttpStatusCode.NoContent);
        Assert.Equal(0, await Stored());

        Task<int> Stored() =>
            hub
                .Services.GetRequiredService<HubDatabase>()
                .First<int>($"select count(*) from media where name like '矿区%共2本%'");

        async Task<List<string>> Books(string query)
        {
            await using var zip = new ZipArchive(
                new MemoryStream((await hub.GetAsync(Above, $"{path}.zip{query}")).Expect(HttpStatusCode.OK).Bytes)
            );
            return [.. zip.Entries.Select(static it => $"{it.FullName} {it.Crc32}")];
        }
    }

    /// <summary>Each picture's width, and how many of its pixels are dark.</summary>
    private static IEnumerable<(int Width, int Ink)> PicturesIn(WordFile file) =>
        file.Main.ImageParts.Select(static part =>
        {
            using var bytes = new MemoryStream();
            using var stored = part.GetStream();
            stored.CopyTo(bytes);
            using var picture = SKBitmap.Decode(bytes.ToArray());
            return (picture.Width, picture.Pixels.Count(static it => it.Green < 128));
        });

    private async Task<string> Attach(Person by, string meeting, string name, byte[] file)
    {
        var record = $"/api/gatherings/{meeting}/record";
        await PostFile(by, $"{record}/photos", name, file);
        return (await hub.ReadAsync(by, record)).Each("photos", "media")[^1];
    }

    private async Task PostFile(Person by, string path, string name, byte[] file)
    {
        using var caller = await hub.CallAsync(by);
        using var request = new HttpRequestMessage(HttpMethod.Post, $"{path}?requestId={Moves.Request()}&name={name}");
        request.Content = new ByteArrayContent(file);
        (await caller.SendAsync(request)).Expect(HttpStatusCode.NoContent);
    }
}
