using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>Members and a hub whose media lie in a bucket.</summary>
[Trait("Database", "Both")]
public sealed class BucketRouteTests(BucketRouteTests.BucketHub hub) : IClassFixture<BucketRouteTests.BucketHub>
{
    private readonly byte[] _picture = [.. Pictures.Png(40, 30), .. RandomNumberGenerator.GetBytes(2_000_000)];

    [Fact]
    public async Task Media_in_the_bucket_are_served_by_the_hub_in_ranges_and_only_to_those_who_may_see_them()
    {
        var room = await hub.OpenAsync();
        using var author = await hub.CallAsync(Tenant.Member);
        using var reader = await hub.CallAsync(Tenant.NonRegistered);
        using var nobody = hub.Anonymous();
        var (id, member) = (await UploadAsync(author, room), await hub.ActorAsync(Tenant.Member));
        var posted = await hub.SubmitAsync(
            room,
            new Enter(member, "d-1"),
            new Post(member, "c-1", "", null, new PictureRef(id, 40, 30))
        );

        Assert.Contains(hub.Store.Objects.Values, _picture.SequenceEqual);
        Assert.Equal(_picture, (await reader.GetAsync($"/api/media/{id}")).Expect(HttpStatusCode.OK).Bytes);
        Assert.Equal(_picture[^10..], (await reader.SendAsync(End(id))).Expect(HttpStatusCode.PartialContent).Bytes);
        (await nobody.GetAsync($"/api/media/{id}")).Expect(HttpStatusCode.Unauthorized);
        await hub.SubmitAsync(room, new Hide(await hub.ActorAsync(Tenant.Officer), posted[1].Seq, "不当图片"));
        (await reader.SendAsync(End(id))).Expect(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task A_bucket_that_is_away_refuses_plainly_alarms_operators_and_loses_nothing()
    {
        var room = await hub.OpenAsync();
        using var member = await hub.CallAsync(Tenant.Member);
        var id = await UploadAsync(member, room);
        var (media, alarms) = (
            hub.Services.GetRequiredService<MediaStore>(),
            hub.Services.GetRequiredService<Alarms>()
        );
        var saved = await media.SavedAsync(Tenant.Member.Id, DateTimeOffset.UnixEpoch);

        // It still tells an object's length, so a download fails with its answer half made.
        hub.Store.Before = static (request, _) =>
            request.Method == HttpMethod.Head
                ? Task.FromResult<HttpResponseMessage?>(null)
                : throw new HttpRequestException("Connection refused");
        var upload = await member.SendAsync(Pictures.Upload(room, Pictures.Png(7, 7)));
        var download = await member.SendAsync(End(id));
        var piece = await media.SaveAsync(
            new NewMedia("m", room, MediaPurpose.Sound, null, "audio/ogg", 0, 0),
            new MemoryStream([1, 2, 3])
        );
        hub.Store.Before = null;

        upload.Expect(HttpStatusCode.ServiceUnavailable, "media.bucket");
        download.Expect(HttpStatusCode.ServiceUnavailable, "media.bucket");
        Assert.Equal(saved, await media.SavedAsync(Tenant.Member.Id, DateTimeOffset.UnixEpoch));
        await using var recorded = await media.OpenAsync(piece);
        Assert.Equal(1, recorded!.ReadByte());
        Assert.Equal(_picture, (await member.GetAsync($"/api/media/{id}")).Expect(HttpStatusCode.OK).Bytes);
        Assert.Contains(await alarms.Troubles(default), static it => it is { Key: "bucket", Rings: true });
        (await member.SendAsync(Pictures.Upload(room, Pictures.Png(7, 7)))).Expect(HttpStatusCode.Created);
        Assert.DoesNotContain(await alarms.Troubles(default), static it => it.Key == "bucket");
    }

    [Fact]
    public async Task Retention_deletes_the_object_of_an_unused_upload_once_the_bucket_is_back()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        await UploadAsync(member, await hub.OpenAsync());
        var cleanUp = hub.Services.GetRequiredService<CleanUp>();
        hub.Clock.Advance(2 * CleanUp.Age);

        hub.Store.Before = static (_, _) => Task.FromResult<HttpResponseMessage?>(new(HttpStatusCode.Forbidden));
        var fault = await Record.ExceptionAsync(() => cleanUp.RunAsync(hub.Clock.GetUtcNow()));
        hub.Store.Before = null;
        Assert.IsType<BucketException>(fault);
        Assert.Contains(hub.Store.Objects.Values, _picture.SequenceEqual);

        await cleanUp.RunAsync(hub.Clock.GetUtcNow());
        Assert.DoesNotContain(hub.Store.Objects.Values, _picture.SequenceEqual);
    }

    private static HttpRequestMessage End(string id) =>
        new(HttpMethod.Get, $"/api/media/{id}") { Headers = { Range = new RangeHeaderValue(null, 10) } };

    private async Task<string> UploadAsync(HubCaller member, string room) =>
        (await member.SendAsync(Pictures.Upload(room, _picture)))
            .Expect(HttpStatusCode.Created)
            .Json.GetProperty("media")
            .GetString()!;

    public sealed class BucketHub : HubServer
    {
        public BucketHub() => Adjust = services => services.AddSingleton(_ => Store.Open(Clock));

        internal FakeBucket Store { get; } = FakeBucket.Oss();
    }
}
