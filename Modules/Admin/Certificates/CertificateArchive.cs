using System.IO.Compression;

namespace Modules.Admin;

/// <summary>Takes the files of an upload out of their zips, in memory and within bounds.</summary>
internal sealed class CertificateArchive
{
    /// <summary>Of an upload, and of all that is unpacked from it. A download for every kind of server has about 30 KB.</summary>
    public const int MaxBytes = 512 * 1024;
    private const int MaxFiles = 100;

    private readonly Queue<byte[]> _waiting;
    private int _bytesLeft = MaxBytes;
    private int _filesLeft = MaxFiles;

    private CertificateArchive(IEnumerable<byte[]> upload) => _waiting = new Queue<byte[]>(upload);

    internal static Refusal? Unpack(IReadOnlyList<byte[]> upload, out List<byte[]> files)
    {
        files = [];
        try
        {
            return upload.Count > MaxFiles || upload.Sum(static it => it.Length) > MaxBytes
                ? HttpsRefusals.TooLarge
                : new CertificateArchive(upload).UnpackInto(files);
        }
        catch (Exception fault) when (fault is InvalidDataException or IOException or ArgumentException)
        {
            return HttpsRefusals.Zip;
        }
    }

    private Refusal? UnpackInto(List<byte[]> files)
    {
        while (_waiting.TryDequeue(out var file))
        {
            if (!file.AsSpan().StartsWith("PK\u0003\u0004"u8))
            {
                files.Add(file);
            }
            else if (Open(file) is { } refusal)
            {
                return refusal;
            }
        }

        return null;
    }

    private Refusal? Open(byte[] file)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        foreach (var entry in zip.Entries.Where(static it => it.Length > 0))
        {
            if (entry.IsEncrypted)
            {
                return HttpsRefusals.Zip;
            }

            if (entry.Length > _bytesLeft || --_filesLeft < 0)
            {
                return HttpsRefusals.TooLarge;
            }

            var bytes = new byte[entry.Length];
            using var content = entry.Open();
            content.ReadExactly(bytes);
            _bytesLeft -= bytes.Length;
            _waiting.Enqueue(bytes);
        }

        return null;
    }
}
