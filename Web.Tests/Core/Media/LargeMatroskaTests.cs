using Platform.Core;

namespace Web.Tests.Core;

public sealed class LargeMatroskaTests
{
    [Fact]
    public void Positions_are_erased_wherever_they_lie_without_reading_the_file_into_memory()
    {
        byte[] tag = [0x44, 0x87, 0x92, .. "+39.9042+116.4074/"u8];
        byte[] bytes = [0x1A, 0x45, 0xDF, 0xA3, .. new byte[16 * 1024 * 1024]];
        for (var at = 60_000; at < 140_000; at += tag.Length)
        {
            tag.CopyTo(bytes, at);
        }

        tag.CopyTo(bytes, bytes.Length - tag.Length);
        using var file = new MemoryStream(bytes);
        var before = GC.GetAllocatedBytesForCurrentThread();

        Geotags.Remove(file);

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, bytes.Length / 8);
        Assert.Equal(-1, bytes.AsSpan().IndexOf("+39.9"u8));
    }
}
