using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Modules.Admin;
using Platform.Storage;

namespace Grains.Tests.Core;

/// <summary>What lets the hub and its tests run on any day and any system.</summary>
public sealed class PortableTests
{
    [Fact]
    public void Clocks_of_tests_start_on_the_fixed_date() =>
        Assert.All([ProcessClock.Current, new ShiftedClock()], static clock =>
            Assert.InRange(clock.GetUtcNow(), TestDate.Start, TestDate.Start.AddHours(12))
        );

    [Fact]
    public void Tests_and_the_demo_take_the_date_from_a_clock() =>
        Assert.Empty(
            FilesWith(
                @"\bDateTime(Offset)?\s*\.(UtcNow|Now|Today)\b",
                SourceFile.In("Demo", "Grains.Tests", "Web.Tests")
            )
        );

    [Fact]
    public void Free_space_is_asked_of_DiskSpace_alone() =>
        Assert.Empty(FilesWith(@"\bDriveInfo\b", SourceFile.InFeatures().Concat(SourceFile.In("Silo"))));

    [Fact]
    public void Free_space_is_unknown_where_the_system_refuses_the_name()
    {
        Assert.Null(DiskSpace.From(OperatingSystem.IsWindows() ? @"\\localhost\hub" : "no\0name"));
        var disk = DiskSpace.From(".")!;
        Assert.InRange(disk.Free, 1, disk.Total);
    }

    [Fact]
    public void A_certificate_keeps_its_key_on_the_way_that_Windows_needs()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var made = new CertificateRequest("CN=hub", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            TestDate.Now,
            TestDate.Now.AddDays(1)
        );

        using var loaded = HandshakeKey.ThroughPkcs12(
            X509Certificate2.CreateFromPem(made.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem())
        );

        using var kept = loaded.GetECDsaPrivateKey()!;
        Assert.Equal(made.RawData, loaded.RawData);
        Assert.True(
            key.VerifyData(
                made.RawData,
                kept.SignData(made.RawData, HashAlgorithmName.SHA256),
                HashAlgorithmName.SHA256
            )
        );
    }

    private static IEnumerable<string> FilesWith(string pattern, IEnumerable<SourceFile> files) =>
        files.Where(file => Regex.IsMatch(file.Text, pattern)).Select(static file => file.Name);
}
