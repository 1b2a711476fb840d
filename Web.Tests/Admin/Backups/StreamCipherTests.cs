using System.Security.Cryptography;
using Platform.Storage.Backups;

namespace Web.Tests.Admin;

public sealed class StreamCipherTests
{
    private const int Segment = 65_536;
    private const int FirstText = Segment - 40 - 16;
    private static readonly StreamCipher Cipher = new([.. Enumerable.Range(0, 32).Select(static it => (byte)it)]);

    [Theory]
    [InlineData(0)]
    [InlineData(FirstText)]
    [InlineData(FirstText + 1)]
    [InlineData(FirstText + Segment - 16)]
    [InlineData(200_000)]
    public async Task Any_length_comes_back(int length)
    {
        var plain = RandomNumberGenerator.GetBytes(length);
        var encrypted = await EncryptAsync(plain);

        Assert.Equal(plain, await DecryptAsync("a", encrypted));
        Assert.Equal(length, StreamCipher.PlainLength(encrypted.Length));
    }

    /// <summary>The hash is that of tink-go's output for the same key, header and text.</summary>
    [Fact]
    public async Task The_format_is_that_of_Tink()
    {
        var header = Convert.FromHexString(
            "28202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f0708090a0b0c0d"
        );
        using var encrypted = new MemoryStream();

        await Cipher.EncryptAsync(header, "a", new MemoryStream(new byte[200_000]), encrypted, default);

        Assert.Equal(
            "0cb9b2d267919093dd266247fea583aa53531aca68b86222fb257ac573b6e289",
            Convert.ToHexStringLower(SHA256.HashData(encrypted.ToArray()))
        );
    }

    [Fact]
    public async Task A_file_that_is_cut_reordered_extended_or_renamed_does_not_decrypt()
    {
        var whole = await EncryptAsync(new byte[200_000]);
        var parts = whole.Chunk(Segment).ToArray();
        byte[][] changed =
        [
            [],
            whole[..40],
            parts[0],
            whole[..^1],
            [.. whole, 0],
            [.. parts[0], .. parts[2], .. parts[1], .. parts[3]],
        ];

        await Assert.AllAsync(changed, static it =>
            Assert.ThrowsAsync<InvalidDataException>(() => DecryptAsync("a", it))
        );
        await Assert.ThrowsAsync<InvalidDataException>(() => DecryptAsync("b", whole));
    }

    private static async Task<byte[]> EncryptAsync(byte[] plain)
    {
        using var target = new MemoryStream();
        await Cipher.EncryptAsync("a", new MemoryStream(plain), target, default);
        return target.ToArray();
    }

    private static async Task<byte[]> DecryptAsync(string name, byte[] encrypted)
    {
        using var target = new MemoryStream();
        await Cipher.DecryptAsync(name, new MemoryStream(encrypted), target, default);
        return target.ToArray();
    }
}
