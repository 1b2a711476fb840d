using System.Security.Cryptography;

namespace Grains.Core;

/// <summary>For <c>hub check</c>: does with an object of its own all that the hub does with media.</summary>
public sealed class S3Trial(Bucket bucket) : IFeature, ITriable
{
    public bool IsOn => bucket.Options.IsOn;

    public async Task<Tried> Try()
    {
        var (name, bytes) = ($"trial-{Guid.NewGuid():N}", RandomNumberGenerator.GetBytes(1024));
        var step = "writing";
        try
        {
            using var content = new MemoryStream(bytes);
            var keepsVersions = await bucket.PutAsync(name, content, default);
            string? fault;
            try
            {
                step = "reading";
                fault = await Read(name, bytes);
                step = "listing";
                fault ??= await bucket.ListAsync(name, default).AnyAsync()
                    ? null
                    : "the bucket does not list a trial object";
            }
            catch (BucketException refused)
            {
                fault = $"{step} a trial object: {refused.Message}";
            }

            step = "deleting";
            await bucket.DeleteAsync(name, default);
            return new Tried(
                fault
                    ?? (
                        await bucket.LengthAsync(name, default) is null ? null : "a deleted trial object is still there"
                    ),
                keepsVersions
                    ? "the bucket keeps versions, so what retention deletes stays there until a lifecycle rule removes it"
                    : null
            )
            {
                Done = $"wrote, read and deleted a trial object in {bucket.Options.Bucket}/{bucket.Options.Folder}",
            };
        }
        catch (BucketException refused)
        {
            return new Tried($"{step} a trial object: {refused.Message}");
        }
    }

    private async Task<string?> Read(string name, byte[] bytes)
    {
        var half = new byte[bytes.Length / 2];
        await using var stream = new BucketStream(bucket, name, bytes.Length) { Position = half.Length };
        await stream.ReadExactlyAsync(half);
        return !bytes.AsSpan(half.Length).SequenceEqual(half) ? "a trial object came back changed"
            : await bucket.IsPublicAsync(name, default) ? "anybody can read the bucket without a key: make it private"
            : null;
    }
}
