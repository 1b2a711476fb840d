using System.Security.Cryptography;
using Grains.Tests.Support;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Storage.Journal;

namespace Grains.Tests.Core;

public sealed class SqliteMediaTests(SqliteFixture fixture) : MediaSuite(fixture), IClassFixture<SqliteFixture>;

public sealed class PostgresMediaTests(PostgresFixture fixture) : MediaSuite(fixture), IClassFixture<PostgresFixture>;

public abstract class MediaSuite(DatabaseFixture fixture)
{
    private readonly MediaStore _store = new(fixture.Database, TimeProvider.System);

    [Fact]
    public async Task A_picture_and_its_thumbnail_read_back()
    {
        var (large, small) = (RandomNumberGenerator.GetBytes(1_000_000), RandomNumberGenerator.GetBytes(5_000));
        var original = await SaveAsync(large);
        var thumb = await SaveAsync(small, original.Id);

        Assert.Equal(Convert.ToHexStringLower(SHA256.HashData(large)), original.Sha256);
        var found = (await _store.FindAsync(original.Id))!;
        Assert.Equal((original.Id, 1_000_000L, 640, 480), (found.Id, found.Bytes, found.Width, found.Height));
        Assert.Equal(thumb.Id, (await _store.ThumbAsync(original.Id))?.Id);
        Assert.Equal(large, await ReadAsync(original));
        Assert.Equal(small, await ReadAsync(thumb));
        Assert.Null(await _store.FindAsync("p-none"));
    }

    [Fact]
    public async Task Equal_bytes_are_kept_once_and_until_the_last_picture_goes()
    {
        var bytes = RandomNumberGenerator.GetBytes(100);
        var (one, two) = (await SaveAsync(bytes), await SaveAsync(bytes));

        Assert.Equal(1, await _store.DeleteAsync([one.Id]));
        await _store.SweepAsync(Later());
        Assert.Equal(bytes, await ReadAsync(two));
        Assert.Equal(1, await _store.DeleteAsync([two.Id]));
        Assert.Equal(bytes, await ReadAsync(two));
        Assert.True(await _store.SweepAsync(Later()) >= 1);
        Assert.Null(await _store.OpenAsync(two));
        Assert.Equal(0, await _store.DeleteAsync([two.Id]));
    }

    [Fact]
    public async Task A_thumbnail_goes_with_its_original()
    {
        var original = await SaveAsync(RandomNumberGenerator.GetBytes(100));
        var thumb = await SaveAsync(RandomNumberGenerator.GetBytes(50), original.Id);

        Assert.Equal(2, await _store.DeleteAsync([original.Id]));

        Assert.Null(await _store.FindAsync(thumb.Id));
    }

    [Fact]
    public async Task More_than_ten_megabytes_are_refused_and_exactly_ten_are_taken()
    {
        await Assert.ThrowsAsync<MediaTooLargeException>(() => SaveAsync(new byte[MediaStore.MaxBytes + 1]));
        Assert.Equal(MediaStore.MaxBytes, (await SaveAsync(new byte[MediaStore.MaxBytes])).Bytes);
    }

    [Fact]
    public async Task A_picture_without_a_message_is_an_orphan_after_a_while()
    {
        var picture = await SaveAsync(RandomNumberGenerator.GetBytes(10));

        Assert.Contains(picture.Id, await OrphansAsync(picture.CreatedAt.AddDays(1)));
        Assert.DoesNotContain(picture.Id, await OrphansAsync(picture.CreatedAt.AddMilliseconds(-1)));

        Task<IReadOnlyList<string>> OrphansAsync(DateTimeOffset before) =>
            DeclaredUploads.CleanUp(fixture.Database, _store).OrphansAsync(DateTimeOffset.UnixEpoch, before, 1_000);
    }

    [Fact]
    public async Task What_a_member_uploads_within_a_day_is_counted()
    {
        var owner = Scene.Id("m-");
        var since = TimeProvider.System.GetUtcNow().AddMinutes(-1);
        await SaveAsync(new byte[30], owner: owner);
        await SaveAsync(new byte[12], owner: owner);

        Assert.Equal(42, await _store.SavedAsync(owner, since));
        Assert.Equal(0, await _store.SavedAsync(owner, TimeProvider.System.GetUtcNow().AddMinutes(1)));
        Assert.Equal(0, await _store.SavedAsync(Scene.Id("m-"), since));
    }

    [Fact]
    public async Task The_clean_up_takes_what_was_uploaded_and_never_sent()
    {
        var scene = new Scene(fixture.Database);
        var (row, clock) = (await scene.GatheringAsync(), new FakeClock(TimeProvider.System.GetUtcNow()));
        var sent = await SaveAsync([1], gathering: row.Info.Id);
        var left = await SaveAsync(RandomNumberGenerator.GetBytes(9), gathering: row.Info.Id);
        await using var journal = new JournalWriter(fixture.Database, NullLogger<JournalWriter>.Instance);
        var message = Scene.Message(1) with { Picture = new PictureRef(sent.Id, 4, 4) };
        Assert.Equal(Commit.Done, await journal.AppendAsync(Scene.Facts(row, 0, message)));
        var cleanUp = DeclaredUploads.CleanUp(fixture.Database, _store);

        await cleanUp.RunAsync(clock.GetUtcNow());
        Assert.NotNull(await _store.FindAsync(left.Id));

        clock.Advance(CleanUp.Age + TimeSpan.FromMinutes(1));
        var taken = await cleanUp.RunAsync(clock.GetUtcNow());

        Assert.True(taken is { Uploads: >= 1, Files: >= 1 });
        Assert.Null(await _store.FindAsync(left.Id));
        Assert.Null(await _store.OpenAsync(left));
        Assert.Equal([1], await ReadAsync((await _store.FindAsync(sent.Id))!));
    }

    [Theory]
    [InlineData(MediaPurpose.Original, "new-1", false)]
    [InlineData(MediaPurpose.Original, null, false)]
    [InlineData(MediaPurpose.File, "new-1", false)]
    [InlineData(MediaPurpose.File, null, true)]
    [InlineData(MediaPurpose.File, "chat-b-1", true)]
    [InlineData(MediaPurpose.Video, "grp-g-1-1-1", true)]
    [InlineData(MediaPurpose.Voice, "s-1", true)]
    [InlineData(MediaPurpose.Original, "pj-1", true)]
    [InlineData(MediaPurpose.Part, null, true)]
    public async Task An_unused_upload_expires_only_if_a_feature_declares_it(
        MediaPurpose purpose,
        string? place,
        bool expires
    )
    {
        var upload = await _store.SaveAsync(
            new NewMedia("m-1", place, purpose, null, "image/png", 0, 0),
            new MemoryStream([2])
        );

        await DeclaredUploads.CleanUp(fixture.Database, _store).RunAsync(Later() + CleanUp.Age);

        Assert.Equal(expires, await _store.FindAsync(upload.Id) is null);
    }

    private static DateTimeOffset Later() => TimeProvider.System.GetUtcNow().AddMinutes(1);

    private async Task<MediaRow> SaveAsync(
        byte[] bytes,
        string? original = null,
        string owner = "m-1",
        string gathering = "g-1"
    ) =>
        await _store.SaveAsync(
            new NewMedia(
                owner,
                gathering,
                original is null ? MediaPurpose.Original : MediaPurpose.Thumb,
                original,
                "image/png",
                640,
                480
            ),
            new MemoryStream(bytes)
        );

    private async Task<byte[]> ReadAsync(MediaRow media)
    {
        await using var stream = (await _store.OpenAsync(media))!;
        using var copy = new MemoryStream();
        await stream.CopyToAsync(copy);
        return copy.ToArray();
    }
}
