using System.Security.Cryptography;

namespace Platform.Core;

/// <summary>For <c>hub check</c>: does with an object of its own all that the hub does with media.</summary>
public sealed class S3Probe(Bucket bucket) : IFeature, IProbeable
{
    public bool IsOn => bucket.Options.IsOn;

    public async Task<ProbeResult> Probe()
    {
        var (name, bytes) = ($"trial-{Guid.NewGuid():N}", RandomNumberGenerator.GetBytes(1024));
        var step = new Bilingual("写入", "writing");
        try
        {
            using var content = new MemoryStream(bytes);
            var keepsVersions = await bucket.PutAsync(name, content, default);
            Bilingual? fault;
            try
            {
                step = new Bilingual("读取", "reading");
                fault = await Read(name, bytes);
                step = new Bilingual("列出", "listing");
                fault ??= await bucket.ListAsync(name, default).AnyAsync()
                    ? null
                    : new Bilingual("存储桶的列表里没有刚写入的测试对象", "the bucket does not list a trial object");
            }
            catch (BucketException refused)
            {
                fault = new Bilingual(
                    $"{step.Zh}测试对象失败：{refused.Zh}",
                    $"{step.En} a trial object: {refused.Message}"
                );
            }

            step = new Bilingual("删除", "deleting");
            await bucket.DeleteAsync(name, default);
            return new ProbeResult(
                fault
                    ?? (
                        await bucket.LengthAsync(name, default) is null
                            ? null
                            : new Bilingual("测试对象删除后仍然存在", "a deleted trial object is still there")
                    ),
                keepsVersions
                    ? new Bilingual(
                        "存储桶开启了版本控制，到期删除的文件会一直保留，直到被生命周期规则清除",
                        "the bucket keeps versions, so what retention deletes stays there until a lifecycle rule removes it"
                    )
                    : null
            )
            {
                Done = new Bilingual(
                    $"已在 {bucket.Options.Bucket}/{bucket.Options.Folder} 写入、读取并删除测试对象",
                    $"wrote, read and deleted a trial object in {bucket.Options.Bucket}/{bucket.Options.Folder}"
                ),
            };
        }
        catch (BucketException refused)
        {
            return new ProbeResult(
                new Bilingual($"{step.Zh}测试对象失败：{refused.Zh}", $"{step.En} a trial object: {refused.Message}")
            );
        }
    }

    private async Task<Bilingual?> Read(string name, byte[] bytes)
    {
        var half = new byte[bytes.Length / 2];
        await using var stream = new BucketStream(bucket, name, bytes.Length) { Position = half.Length };
        await stream.ReadExactlyAsync(half);
        return !bytes.AsSpan(half.Length).SequenceEqual(half)
                ? new Bilingual("读回的测试对象与写入的不一致", "a trial object came back changed")
            : await bucket.IsPublicAsync(name, default)
                ? new Bilingual(
                    "不用密钥就能读取存储桶：请把它设为私有",
                    "anybody can read the bucket without a key: make it private"
                )
            : null;
    }
}
