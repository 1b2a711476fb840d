using System.Net;
using Microsoft.Extensions.Options;
using Platform.Core;
using Silo.Settings;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>The hub's requests, against the rules in which OSS and COS differ from S3.</summary>
public sealed class BucketDialectTests
{
    [Theory]
    [InlineData("OSS")]
    [InlineData("COS")]
    public async Task Every_kind_of_request_is_understood(string provider)
    {
        using var store = provider == "OSS" ? FakeBucket.Oss() : FakeBucket.Cos();
        using var bucket = store.Open(TimeProvider.System);
        string[] names = ["a", "b", "c", "d", "e"];
        foreach (var name in names)
        {
            await bucket.PutAsync(name, new MemoryStream([1, 2, 3]), default);
        }

        var tried = await new S3Probe(bucket).Probe();
        Assert.Equal(ProbeResult.Well, tried with { Done = null });
        Assert.StartsWith("wrote, read and deleted a trial object in ", tried.Done?.En, StringComparison.Ordinal);

        Assert.Equal(names, await bucket.ListAsync("", default).Select(static it => it.Name).ToListAsync());
        Assert.Equal([1, 2, 3], store.Objects["media/a"]);
        Assert.Null(await bucket.GetAsync("f", 0, 1, default));
    }

    [Fact]
    public async Task The_trial_finds_the_path_style_a_public_bucket_and_kept_versions()
    {
        Assert.Contains(
            "403 PathStyleDomainForbidden, request r-1",
            (await TryAsync(static it => it.Settings.PathStyle = true)).Fault?.En,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "private",
            (await TryAsync(static it => it.IsPublic = true)).Fault?.En,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "versions",
            (await TryAsync(static it => it.KeepsVersions = true)).Doubt?.En,
            StringComparison.Ordinal
        );

        static async Task<ProbeResult> TryAsync(Action<FakeBucket> change)
        {
            using var store = FakeBucket.Cos();
            change(store);
            using var bucket = store.Open(TimeProvider.System);
            var tried = await new S3Probe(bucket).Probe();
            Assert.Empty(store.Objects);
            return tried;
        }
    }

    [Fact]
    public async Task A_forbidden_public_address_is_explained_and_a_bound_domain_gets_no_bucket_name()
    {
        using var store = FakeBucket.Oss();
        store.BoundDomain = "files.company.example";
        using var usual = store.Open(TimeProvider.System);
        Assert.Matches("PublicEndpointForbidden.*-internal.*OwnDomain", (await new S3Probe(usual).Probe()).Fault!.En);

        (store.Settings.Endpoint, store.Settings.OwnDomain) = (new Uri("https://files.company.example"), true);
        using var bound = store.Open(TimeProvider.System);
        Assert.Null((await new S3Probe(bound).Probe()).Fault);
        await bound.PutAsync("a", new MemoryStream([1]), default);
        Assert.Equal(["media/a"], store.Objects.Keys);
        store.IsPublic = true;
        Assert.True(await bound.IsPublicAsync("a", default));
    }

    [Fact]
    public async Task A_silent_store_is_given_up()
    {
        var (clock, requested) = (new FakeClock(), new TaskCompletionSource());
        using var store = FakeBucket.Oss();
        store.Before = (_, cancellation) =>
        {
            requested.TrySetResult();
            return new TaskCompletionSource<HttpResponseMessage?>().Task.WaitAsync(cancellation);
        };
        using var bucket = store.Open(clock);
        var reading = bucket.LengthAsync("a", default);

        await requested.Task.WaitAsync(Timing.Hang);
        clock.Advance(Bucket.Patience);

        Assert.Equal("the bucket does not answer", (await Assert.ThrowsAsync<BucketException>(() => reading)).Message);
    }

    [Fact]
    public async Task A_body_that_breaks_off_is_asked_for_again_from_there()
    {
        using var store = FakeBucket.Oss();
        store.Objects["media/a"] = [1, 2, 3, 4];
        store.Before = (_, _) =>
        {
            store.Before = null;
            var half = new ByteArrayContent([1, 2]) { Headers = { ContentLength = 4 } };
            return Task.FromResult<HttpResponseMessage?>(new(HttpStatusCode.PartialContent) { Content = half });
        };
        using var bucket = store.Open(TimeProvider.System);
        await using var stream = new BucketStream(bucket, "a", 4);
        using var bytes = new MemoryStream();

        await stream.CopyToAsync(bytes);

        Assert.Equal([1, 2, 3, 4], bytes.ToArray());
    }

    [Theory]
    [InlineData("S3:Secret", "", "S3:Secret is missing")]
    [InlineData("S3:Endpoint", "https://party.oss.example", "begins with the bucket's name")]
    [InlineData("S3:Endpoint", "https://oss.example/party", "without a path")]
    [InlineData("S3:Bucket", "s3://party", "the bucket's name alone")]
    [InlineData("S3:Prefix", "a/../b", "S3:Prefix takes")]
    public void A_setting_that_cannot_work_is_refused_at_the_start(string key, string value, string fault)
    {
        var server = new ServerSettings();
        foreach (
            var (name, text) in new[]
            {
                ("S3:Endpoint", "https://oss.example"),
                ("S3:Bucket", "party"),
                ("S3:KeyId", "id"),
                ("S3:Secret", "hush"),
                (key, value),
            }
        )
        {
            server.Given[name] = new SettingValue(text, SettingSource.Environment);
        }

        var refused = Assert.Throws<OptionsValidationException>(() => SettingLayers.Get<BucketOptions>(server));

        Assert.Contains(fault, refused.Message, StringComparison.Ordinal);
    }
}
